// Adds HTTPS to an HTTP server. The terminator decrypts each connection and forwards the plaintext
// through a socket pair, so the server handles it like any other connection. This costs one copy.
#pragma once

#include <common/base/result.hpp>

#include <memory>
#include <string>

namespace otento::net {

/// Paths of a TLS server's PEM files. They are reloaded when they change, so a renewed certificate
/// needs no restart.
struct TlsFiles {
    /// The server's certificate, followed by any intermediate certificates.
    std::string certificate;
    std::string key;
    /// CA certificates that must have issued each client's certificate. If it is empty, clients
    /// need no certificate.
    std::string client_ca = {};
};

/// Holds the certificates with which an HTTP server accepts TLS connections. Thread-safe.
class TlsTerminator {
  public:
    /// Loads the PEM files and returns a terminator. The error names the invalid file and the
    /// cause.
    [[nodiscard]] static Result<std::shared_ptr<TlsTerminator>, std::string> open(TlsFiles files);
    TlsTerminator() = default;
    TlsTerminator(const TlsTerminator&) = delete;
    TlsTerminator& operator=(const TlsTerminator&) = delete;
    virtual ~TlsTerminator() = default;
};

}  // namespace otento::net
