#include "base/crypto/certificates.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

#include <array>
#include <ctime>
#include <memory>

namespace sluice::crypto {

std::vector<certificate_summary> certificates_in(const std::string& file) {
  std::vector<certificate_summary> all;
  std::unique_ptr<BIO, decltype(&BIO_free)> in{BIO_new_file(file.c_str(), "r"), &BIO_free};
  while (in) {
    std::unique_ptr<X509, decltype(&X509_free)> next{PEM_read_bio_X509_AUX(in.get(), nullptr, nullptr, nullptr),
                                                     &X509_free};
    std::tm expires{};
    if (!next || ASN1_TIME_to_tm(X509_get0_notAfter(next.get()), &expires) != 1)
      break;
    std::array<char, 200> subject{};
    X509_NAME_oneline(X509_get_subject_name(next.get()), subject.data(), static_cast<int>(subject.size()));
    all.push_back({subject.data(), wall_time_from_ms(std::int64_t{timegm(&expires)} * 1000)});
  }
  ERR_clear_error(); // the end of the file counts as an error
  return all;
}

} // namespace sluice::crypto
