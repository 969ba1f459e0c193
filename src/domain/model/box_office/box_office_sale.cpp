#include "domain/model/box_office/box_office_sale.hpp"

namespace sluice::domain {

std::string_view word_of(tender t) {
  switch (t) {
  case tender::complimentary:
    return "complimentary";
  case tender::cash:
    return "cash";
  case tender::terminal:
    return "terminal";
  case tender::invoice:
    return "invoice";
  case tender::moved:
    return "moved";
  }
  return {};
}

std::optional<tender> tender_from(std::string_view word) {
  for (auto t : {tender::complimentary, tender::cash, tender::terminal, tender::invoice, tender::moved})
    if (word_of(t) == word)
      return t;
  return std::nullopt;
}

} // namespace sluice::domain
