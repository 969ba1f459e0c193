// The rules for identity providers.
#include "platform/diagnosis/diagnose.hpp"

namespace sluice::diagnosis {

findings diagnose_logins(const observation& o) {
  findings out;
  for (const auto& login : o.logins) {
    auto report = [&](code id, const std::string& detail, const char* what, const char* fix) {
      if (detail.empty())
        return;
      auto& f = add(out, id, "login " + login.name + what, fix);
      f.node = o.readiness.node;
      f.subject = "login " + login.name;
      f.detail = detail;
    };
    report(code::login_failing, login.failure, " signs nobody in", "check the provider, and the login's options");
    report(code::login_claims_ignored, login.ignored_claims, " has sent claims that cannot be used", "");
  }
  return out;
}

} // namespace sluice::diagnosis
