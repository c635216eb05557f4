// HTTPS for an HTTP server. TLS ends at the door: what comes in is decrypted and goes on through a
// pair of connected sockets, so that behind it a connection is like any other. That costs a copy
// and suits ports for operators.
#pragma once

#include <common/base/result.hpp>

#include <memory>
#include <string>

namespace otento::net {

/// PEM files. They are read again when they change, so a renewed certificate needs no restart.
struct TlsFiles {
    std::string certificate;  ///< With what lies between it and its root.
    std::string key;
    /// Whoever connects has to prove a certificate that these have issued; empty: nobody.
    std::string client_ca = {};
};

/// Thread-safe.
class TlsTerminator {
  public:
    /// An error names the file and what is wrong with it.
    [[nodiscard]] static Result<std::shared_ptr<TlsTerminator>, std::string> open(TlsFiles files);
    TlsTerminator() = default;
    TlsTerminator(const TlsTerminator&) = delete;
    TlsTerminator& operator=(const TlsTerminator&) = delete;
    virtual ~TlsTerminator() = default;
};

}  // namespace otento::net
