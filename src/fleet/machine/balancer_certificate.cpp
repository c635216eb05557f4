#include <fleet/machine/balancer_certificate.hpp>

#include <common/net/tls_terminator.hpp>
#include <fleet/machine/fleet_file.hpp>

#include <fmt/format.h>

#include <fstream>
#include <utility>

namespace otento::machine {
namespace {

/// Returns the PEM blocks of a file, without the comments and empty lines around them. Returns an
/// empty string if the file cannot be read.
std::string pem_blocks_of(const std::string& path) {
    std::ifstream file(path);
    std::string out;
    bool in_block = false;
    for (std::string line; std::getline(file, line);) {
        line.erase(line.find_last_not_of(" \t\r") + 1);
        in_block = in_block || line.starts_with("-----BEGIN ");
        if (in_block && !line.empty()) {
            out += line + '\n';
        }
        in_block = in_block && !line.starts_with("-----END ");
    }
    return out;
}

}  // namespace

BalancerCertificate::BalancerCertificate(Files files)
    : files_(std::move(files)),
      path_(files_.certificate.empty() ? "" : files_.folder + "/haproxy.pem") {}

std::string BalancerCertificate::combined() const {
    return pem_blocks_of(files_.certificate) +
           (files_.key == files_.certificate ? "" : pem_blocks_of(files_.key));
}

Result<void, std::string> BalancerCertificate::check() const {
    if (!path_.empty()) {
        TRY_VOID(net::TlsTerminator::open({.certificate = files_.certificate, .key = files_.key}));
    }
    return {};
}

Result<void, std::string> BalancerCertificate::install() const {
    if (path_.empty()) {
        return {};
    }
    if (auto valid = check(); !valid) {
        return pem_blocks_of(path_).empty() ? std::move(valid) : Result<void, std::string>{};
    }
    return replace_file(path_, combined());
}

std::string BalancerCertificate::renew(const haproxy::Haproxy& balancer) {
    if (path_.empty()) {
        return {};
    }
    const std::string pem = combined();
    if (pem == pem_blocks_of(path_)) {
        return {};
    }
    const auto renewed = [&]() -> Result<void, std::string> {
        TRY_VOID(check());
        TRY_VOID(balancer.replace_certificate(path_, pem));
        return replace_file(path_, pem);
    }();
    if (renewed) {
        reported_error_.clear();
        return "the load balancer has reloaded its TLS certificate from " + files_.certificate;
    }
    if (std::exchange(reported_error_, renewed.error()) == renewed.error()) {
        return {};
    }
    return fmt::format(
        "cannot reload the load balancer's TLS certificate, so the previous one "
        "remains in use: {}",
        renewed.error());
}

}  // namespace otento::machine
