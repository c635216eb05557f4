#include <tools/benchmarks/calibrate_command.hpp>

#include <common/crypto/keccak.hpp>
#include <common/crypto/secp256k1.hpp>
#include <tools/benchmarks/cpu_time.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::benchmarks {
namespace {

/// CPU time of one call in ns: the median over short batches.
template <typename Work>
double median_ns(size_t calls, Work&& work) {
    constexpr size_t BATCHES = 31;
    double ns[BATCHES];
    for (double& figure : ns) {
        const Instant start = now();
        for (size_t i = 0; i < calls; ++i) {
            work();
        }
        figure = static_cast<double>(now().cpu_ns - start.cpu_ns) / static_cast<double>(calls);
    }
    std::sort(std::begin(ns), std::end(ns));
    return ns[BATCHES / 2];
}

}  // namespace

void calibrate() {
    Hash hash = crypto::keccak256(bytes_of("message"));
    const auto signature = crypto::sign(hash, crypto::keccak256(bytes_of("key")));
    ASSERT(signature.has_value());
    size_t found = 0;
    const double recover_ns =
        median_ns(20, [&] { found += crypto::recover_by_library(hash, *signature) ? 1 : 0; });
    ASSERT(found != 0);
    const double keccak_ns = median_ns(2000, [&] { hash = crypto::keccak256(hash); });
    fmt::print("{{\"libsecp256k1_recover_cpu_us\":{:.3f},\"keccak256_32_bytes_cpu_ns\":{:.1f}}}\n",
               recover_ns / 1000, keccak_ns);
}

}  // namespace otento::benchmarks
