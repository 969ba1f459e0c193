#include "base/crypto/authority.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"

#include <openssl/bio.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <array>
#include <memory>
#include <stdexcept>

namespace sluice::crypto {

namespace {

constexpr int node_days = 825;       // some verifiers refuse longer ones
constexpr int authority_days = 3650; // signs the nodes' renewed certificates, too
constexpr long backdated = -3600;    // seconds, since the nodes' clocks may differ

template <auto Free>
struct freed_by {
  template <class T>
  void operator()(T* p) const {
    Free(p);
  }
};

using key_ptr = std::unique_ptr<EVP_PKEY, freed_by<EVP_PKEY_free>>;
using certificate_ptr = std::unique_ptr<X509, freed_by<X509_free>>;
using bio_ptr = std::unique_ptr<BIO, freed_by<BIO_free_all>>;
using extension_ptr = std::unique_ptr<X509_EXTENSION, freed_by<X509_EXTENSION_free>>;
using number_ptr = std::unique_ptr<BIGNUM, freed_by<BN_free>>;

/// For calls that fail only when memory or random numbers run out, or on a key that is none.
void must(bool done) {
  if (done)
    return;
  std::array<char, 256> text{};
  ERR_error_string_n(ERR_peek_error(), text.data(), text.size());
  ERR_clear_error();
  throw std::runtime_error{std::string{"OpenSSL: "} + text.data()};
}

std::time_t seconds_of(wall_time time) {
  return to_ms(time) / 1'000;
}

// ---- PEM -------------------------------------------------------------------------------------------------------------

std::string text_of(BIO* bio) {
  char* bytes = nullptr;
  auto size = BIO_get_mem_data(bio, &bytes);
  return {bytes, static_cast<std::size_t>(size)};
}

std::string pem_of(X509* certificate) {
  bio_ptr bio{BIO_new(BIO_s_mem())};
  must(bio != nullptr && PEM_write_bio_X509(bio.get(), certificate) == 1);
  return text_of(bio.get());
}

std::string pem_of(EVP_PKEY* key) {
  bio_ptr bio{BIO_new(BIO_s_secmem())};
  must(bio != nullptr && PEM_write_bio_PKCS8PrivateKey(bio.get(), key, nullptr, nullptr, 0, nullptr, nullptr) == 1);
  return text_of(bio.get());
}

/// The next object that `read` finds; null if there is none.
template <class Pointer, class Read>
Pointer next_in(const bio_ptr& bio, Read read) {
  Pointer found{bio ? read(
                          bio.get(), nullptr, [](char*, int, int, void*) { return -1; }, nullptr)
                    : nullptr}; // no passphrase
  ERR_clear_error();
  return found;
}

bio_ptr reader_of(const std::string& pem) {
  return bio_ptr{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))};
}

certificate_ptr certificate_in(const std::string& pem) {
  return next_in<certificate_ptr>(reader_of(pem), PEM_read_bio_X509);
}

key_ptr private_key_in(const std::string& pem) {
  return next_in<key_ptr>(reader_of(pem), PEM_read_bio_PrivateKey);
}

// ---- certificates ----------------------------------------------------------------------------------------------------

std::string common_name_of(X509* certificate) {
  std::array<char, 256> name{};
  X509_NAME_get_text_by_NID(X509_get_subject_name(certificate), NID_commonName, name.data(),
                            static_cast<int>(name.size()));
  return name.data();
}

key_ptr new_key() {
  key_ptr key{EVP_EC_gen("P-256")};
  must(key != nullptr);
  return key;
}

void add_extension(X509* to, X509* issuer, int kind, const std::string& value) {
  X509V3_CTX context{};
  X509V3_set_ctx_nodb(&context);
  X509V3_set_ctx(&context, issuer, to, nullptr, nullptr, 0);
  extension_ptr extension{X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str())};
  must(extension != nullptr && X509_add_ext(to, extension.get(), -1) == 1);
}

void set_random_serial(X509* to) {
  auto bytes = random_bytes<16>();
  bytes[0] &= 0x7F; // positive
  bytes[0] |= 0x40; // and always the same length
  number_ptr number{BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr)};
  must(number != nullptr && BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(to)) != nullptr);
}

/// An unsigned certificate with the fields that authorities and nodes share.
certificate_ptr new_certificate(EVP_PKEY* key, const std::string& subject, X509* issuer, int days, wall_time now) {
  auto from = seconds_of(now);
  certificate_ptr c{X509_new()};
  must(c != nullptr && X509_set_version(c.get(), X509_VERSION_3) == 1);
  set_random_serial(c.get());
  must(X509_time_adj_ex(X509_getm_notBefore(c.get()), 0, backdated, &from) != nullptr);
  must(X509_time_adj_ex(X509_getm_notAfter(c.get()), days, 0, &from) != nullptr);
  auto* name = X509_get_subject_name(c.get());
  must(X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8, reinterpret_cast<const unsigned char*>(subject.c_str()),
                                  -1, -1, 0) == 1);
  must(X509_set_issuer_name(c.get(), X509_get_subject_name(issuer ? issuer : c.get())) == 1);
  must(X509_set_pubkey(c.get(), key) == 1);
  return c;
}

} // namespace

std::string new_private_key() {
  return pem_of(new_key().get());
}

std::string public_key_of(const std::string& private_key) {
  auto key = private_key_in(private_key);
  bio_ptr bio{BIO_new(BIO_s_mem())};
  must(key && bio && PEM_write_bio_PUBKEY(bio.get(), key.get()) == 1);
  return text_of(bio.get());
}

authority new_authority(wall_time now) {
  auto key = new_key();
  // A random part in the name, so that the authorities of two clusters are not confused.
  auto made = new_certificate(key.get(), "Sluice cluster CA " + hex(random_bytes<4>()), nullptr, authority_days, now);
  auto* c = made.get();
  add_extension(c, c, NID_basic_constraints, "critical,CA:TRUE,pathlen:0");
  add_extension(c, c, NID_key_usage, "critical,keyCertSign,cRLSign");
  add_extension(c, c, NID_subject_key_identifier, "hash");
  must(X509_sign(c, key.get(), EVP_sha256()) > 0);
  return {pem_of(c), pem_of(key.get())};
}

authority read_authority(const std::string& certificate_file, const std::string& key_file, wall_time now) {
  auto require = [](bool holds, const std::string& otherwise) {
    ERR_clear_error();
    if (!holds)
      throw std::runtime_error{otherwise};
  };
  bio_ptr certificates{BIO_new_file(certificate_file.c_str(), "r")};
  bio_ptr keys{BIO_new_file(key_file.c_str(), "r")};
  require(certificates && keys, "cannot read " + (certificates ? key_file : certificate_file));
  auto found = next_in<certificate_ptr>(certificates, PEM_read_bio_X509);
  require(found != nullptr, certificate_file + " does not contain a certificate");
  auto key = next_in<key_ptr>(keys, PEM_read_bio_PrivateKey);
  require(key != nullptr, key_file + " does not contain a key that can be read without a passphrase");
  while (found && X509_check_private_key(found.get(), key.get()) != 1)
    found = next_in<certificate_ptr>(certificates, PEM_read_bio_X509);
  require(found != nullptr, key_file + " is not the key of " + certificate_file);
  require(X509_check_ca(found.get()) == 1, certificate_file + " is not a CA certificate");
  require(ASN1_TIME_cmp_time_t(X509_get0_notAfter(found.get()), seconds_of(now)) > 0,
          certificate_file + " has expired; create a new CA in another directory, and let every node trust both until "
                             "all have new certificates");
  return {pem_of(found.get()), pem_of(key.get())};
}

std::string issue_certificate(const authority& by, const std::string& public_key, const std::string& name,
                              wall_time now) {
  auto issuer = certificate_in(by.certificate);
  auto signer = private_key_in(by.key);
  auto key = next_in<key_ptr>(reader_of(public_key), PEM_read_bio_PUBKEY);
  must(issuer && signer && key);
  auto made = new_certificate(key.get(), name, issuer.get(), node_days, now);
  auto* c = made.get();
  // No certificate outlives the one that signed it.
  const auto* end = X509_get0_notAfter(issuer.get());
  if (ASN1_TIME_compare(X509_get0_notAfter(c), end) > 0)
    must(X509_set1_notAfter(c, end) == 1);
  add_extension(c, issuer.get(), NID_basic_constraints, "critical,CA:FALSE");
  add_extension(c, issuer.get(), NID_key_usage, "critical,digitalSignature");
  add_extension(c, issuer.get(), NID_ext_key_usage, "serverAuth,clientAuth");
  add_extension(c, issuer.get(), NID_subject_alt_name, "DNS:" + name);
  add_extension(c, issuer.get(), NID_subject_key_identifier, "hash");
  add_extension(c, issuer.get(), NID_authority_key_identifier, "keyid:always");
  must(X509_sign(c, signer.get(), EVP_sha256()) > 0);
  return pem_of(c);
}

bool is_renewal_due(const std::string& certificate, const authority& by, const std::string& name, wall_time now) {
  auto issuer = certificate_in(by.certificate);
  must(issuer != nullptr);
  auto own = certificate_in(certificate);
  bool fits = own && X509_verify(own.get(), X509_get0_pubkey(issuer.get())) == 1 && common_name_of(own.get()) == name;
  ERR_clear_error();
  if (!fits || ASN1_TIME_cmp_time_t(X509_get0_notBefore(own.get()), seconds_of(now)) > 0) // issued by a wrong clock
    return true;
  const auto* end = X509_get0_notAfter(own.get());
  return ASN1_TIME_cmp_time_t(end, seconds_of(now + std::chrono::days{node_days / 2})) < 0 &&
         ASN1_TIME_compare(end, X509_get0_notAfter(issuer.get())) < 0;
}

std::string fingerprint_of(const std::string& certificate) {
  std::array<std::uint8_t, 32> digest{};
  auto c = certificate_in(certificate);
  must(c && X509_digest(c.get(), EVP_sha256(), digest.data(), nullptr) == 1);
  return hex(digest);
}

} // namespace sluice::crypto
