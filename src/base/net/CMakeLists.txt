sluice_library(sluice_net HEADERS asio
  LINKS sluice_json Boost::headers Threads::Threads
  PRIVATE_LINKS OpenSSL::SSL OpenSSL::Crypto CURL::libcurl)
