#include "sandbox-provider/dialects/stripe_session.hpp"

#include "sandbox-provider/dialects/stripe_objects.hpp"
#include "sandbox-provider/dialects/words.hpp"

namespace sluice::sandbox::dialects::stripe {

namespace {

/// Stripe's minimum depends on the account's settlement currency. The sandbox settles in the payment's own.
std::int64_t minimum_charge(std::string_view currency) {
  constexpr std::array<std::pair<std::string_view, std::int64_t>, 9> minimums{{
      {"aud brl cad chf eur inr jpy nzd sgd usd", 50},
      {"gbp", 30},
      {"aed myr pln ron", 200},
      {"dkk", 250},
      {"nok sek", 300},
      {"hkd", 400},
      {"mxn thb", 1'000},
      {"czk", 1'500},
      {"huf", 17'500},
  }};
  for (const auto& [currencies, least] : minimums)
    if (is_among(currency, currencies))
      return least;
  return 1;
}

void read_line_item(params& item, checkout& c) {
  auto quantity = *item.require("quantity").integer("quantity", 1, 999'999);
  auto price = item.require("price_data").object("price_data");
  item.metadata();
  item.finish("adjustable_quantity price tax_rates");

  auto currency = price.require("currency").text("currency");
  auto unit_amount = *price.require("unit_amount").integer("unit_amount", 0, amount_max);
  auto product = price.require("product_data").object("product_data");
  price.finish("product recurring tax_behavior unit_amount_decimal");
  if (currency.size() != 3 ||
      !std::all_of(currency.begin(), currency.end(), [](char l) { return l >= 'a' && l <= 'z'; }))
    reject({"Invalid currency: it must be a three-letter ISO code in lower case.", {}, price.name_of("currency")});
  if (!c.currency.empty() && c.currency != currency)
    reject({"All line items must have the same currency.", {}, price.name_of("currency")});
  if (is_among(currency, "isk ugx") && unit_amount % 100 != 0)
    reject({"Amounts in " + currency + " must be evenly divisible by 100.", {}, price.name_of("unit_amount")});

  c.title.append(c.title.empty() ? "" : ", ").append(product.require("name").text("name"));
  product.text("description");
  product.metadata();
  product.finish("images tax_code tax_details unit_label");
  c.currency = currency;
  c.amount += quantity * unit_amount;
}

void read_intent_data(params data, checkout& c) {
  c.manual_capture = data.choice("capture_method", "automatic automatic_async manual") == "manual";
  c.description = data.text("description", 1'000);
  c.intent_metadata = data.metadata();
  data.finish("application_fee_amount on_behalf_of receipt_email setup_future_usage shipping statement_descriptor "
              "statement_descriptor_suffix transfer_data transfer_group");
}

wall_time read_expiry(params& p, wall_time now) {
  constexpr std::int64_t shortest = 1'800;
  constexpr std::int64_t longest = 86'400;
  auto created = unix_seconds(now);
  auto at = p.integer("expires_at", 0, 99'999'999'999).value_or(created + longest);
  if (at < created + shortest || at > created + longest)
    reject({"The `expires_at` timestamp must be 30 minutes to 24 hours from Checkout Session creation.",
            {},
            "expires_at"});
  return wall_time_from_ms(at * 1'000);
}

/// Under Managed Payments, Stripe is the seller and needs each product's tax code, which the sandbox does not take.
void read_managed_payments(params managed, bool is_default) {
  auto enabled = managed.choice("enabled", "true false");
  managed.finish();
  if (enabled == "true" || (enabled.empty() && is_default))
    reject({"The product tax code is missing, which Managed Payments requires. Pass managed_payments[enabled]=false "
            "to disable it for this request.",
            {},
            "line_items[0]"});
}

} // namespace

checkout read_session(params& p, wall_time now, bool is_managed_by_default) {
  checkout c;
  c.speaks = dialect::stripe;
  c.created = now;
  c.expires = read_expiry(p, now);
  p.require("mode").choice("mode", "payment");
  p.choice("ui_mode", "hosted_page");
  p.choice("submit_type", "auto book donate pay");
  c.success_url = p.require("success_url").url("success_url");
  c.cancel_url = p.url("cancel_url");
  c.reference = p.text("client_reference_id", 200);
  if (auto email = p.text("customer_email", 800);
      p.has("customer_email") && email.find('.', email.find('@')) == std::string::npos)
    reject({"Invalid email address: " + email, "email_invalid", "customer_email"});
  c.language = p.choice("locale", "ar auto bg cs da de el en en-GB es es-419 et fi fil fr fr-CA he hi-IN hr hu id it "
                                  "ja ko lt lv ms mt nb nl pl pt pt-BR ro ru sk sl sv th tr vi zh zh-HK zh-TW");
  c.metadata = p.metadata();
  for (auto& item : p.require("line_items").objects("line_items", 100))
    read_line_item(item, c);
  read_intent_data(p.object("payment_intent_data"), c);
  auto methods = p.texts("allowed_payment_method_types", 100);
  if (!methods.empty() && std::find(methods.begin(), methods.end(), "card") == methods.end())
    reject({"The sandbox takes only cards.", {}, "allowed_payment_method_types"});
  auto adaptive_pricing = p.object("adaptive_pricing");
  adaptive_pricing.choice("enabled", "true false");
  adaptive_pricing.finish();
  read_managed_payments(p.object("managed_payments"), is_managed_by_default);
  if (p.has("payment_method_types"))
    reject({"payment_method_types is no longer supported. Use allowed_payment_method_types.", "parameter_unknown",
            "payment_method_types"});
  p.finish("after_expiration allow_promotion_codes automatic_tax billing_address_collection branding_settings "
           "consent_collection currency custom_fields custom_text customer customer_account customer_creation "
           "customer_update discounts excluded_payment_method_types integration_identifier "
           "invoice_creation name_collection optional_items origin_context payment_method_collection "
           "payment_method_configuration payment_method_data payment_method_options permissions "
           "phone_number_collection redirect_on_completion return_url saved_payment_method_options setup_intent_data "
           "shipping_address_collection shipping_options subscription_data tax_id_collection wallet_options");
  if (auto least = minimum_charge(c.currency); c.amount < least)
    reject({"The Checkout Session's total amount must be at least " + std::to_string(least) + " in minor units.",
            "amount_too_small"});
  if (c.amount > amount_max)
    reject({"The Checkout Session's total amount must be at most 99999999 in minor units.", "amount_too_large"});
  return c;
}

} // namespace sluice::sandbox::dialects::stripe
