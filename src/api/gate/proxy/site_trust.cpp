#include "api/gate/proxy/site_trust.hpp"

#include <boost/asio/ssl/context.hpp>

#include <stdexcept>
#include <utility>

namespace sluice::gate {

namespace {

std::shared_ptr<asio::ssl::context> load_authorities(const std::string& ca_file) {
  auto tls = std::make_shared<asio::ssl::context>(asio::ssl::context::tls_client);
  SSL_CTX_set_min_proto_version(tls->native_handle(), TLS1_2_VERSION);
  error_code error;
  if (ca_file.empty())
    tls->set_default_verify_paths(error); // without them, every verification fails
  else if (tls->load_verify_file(ca_file, error); error)
    throw std::runtime_error{"cannot use --site-ca " + ca_file + ", which must be a PEM file: " + error.message()};
  return tls;
}

} // namespace

site_trust::site_trust(const settings& how) : how_{how} {
  reload();
}

std::shared_ptr<asio::ssl::context> site_trust::context() {
  std::lock_guard lock{lock_};
  if (!context_)
    context_ = load_authorities({});
  return context_;
}

const std::string& site_trust::name_of(const web_address& site) const {
  return site.at == how_.site.at && !how_.site_tls_name.empty() ? how_.site_tls_name : site.at.host;
}

void site_trust::reload() {
  auto loaded = how_.site_ca_file.empty() ? nullptr : load_authorities(how_.site_ca_file);
  std::lock_guard lock{lock_};
  context_ = std::move(loaded);
}

} // namespace sluice::gate
