#include <wallet/notify/addresses.hpp>

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <string>

namespace otento::notify {
namespace {

constexpr size_t IPV4_BYTES = 4;
constexpr size_t IPV6_BYTES = 16;

struct AddressBlock {
    std::array<uint8_t, IPV6_BYTES> prefix;
    size_t bits;

    [[nodiscard]] bool contains(BytesView address) const noexcept {
        for (size_t bit = 0; bit < bits; ++bit) {
            if (((address[bit / 8] ^ prefix[bit / 8]) & (0x80 >> (bit % 8))) != 0) {
                return false;
            }
        }
        return true;
    }
};

constexpr AddressBlock SPECIAL_IPV4[] = {{{0}, 8},
                                         {{10}, 8},
                                         {{100, 64}, 10},
                                         {{127}, 8},
                                         {{169, 254}, 16},
                                         {{172, 16}, 12},
                                         {{192, 0, 0}, 24},
                                         {{192, 0, 2}, 24},
                                         {{192, 88, 99}, 24},
                                         {{192, 168}, 16},
                                         {{198, 18}, 15},
                                         {{198, 51, 100}, 24},
                                         {{203, 0, 113}, 24},
                                         {{224}, 3}};
/// IPv4-mapped addresses and the well-known NAT64 prefix. Both end with an IPv4 address.
constexpr AddressBlock EMBEDDED_IPV4[] = {{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff}, 96},
                                          {{0, 0x64, 0xff, 0x9b}, 96}};
constexpr AddressBlock GLOBAL_IPV6{{0x20}, 3};
/// Protocol assignments including Teredo, documentation, and 6to4.
constexpr AddressBlock SPECIAL_IPV6[] = {
    {{0x20, 0x01}, 23}, {{0x20, 0x01, 0x0d, 0xb8}, 32}, {{0x3f, 0xff}, 20}, {{0x20, 0x02}, 16}};

}  // namespace

std::optional<Bytes> parse_ip_address(std::string_view host) {
    if (host.size() > 2 && host.starts_with('[') && host.ends_with(']')) {
        host = host.substr(1, host.size() - 2);
    }
    const bool is_ipv6 = host.contains(':');
    Bytes out(is_ipv6 ? IPV6_BYTES : IPV4_BYTES, 0);
    if (::inet_pton(is_ipv6 ? AF_INET6 : AF_INET, std::string(host).c_str(), out.data()) != 1) {
        return std::nullopt;
    }
    return out;
}

bool is_public_address(BytesView address) noexcept {
    const auto contains = [&](const AddressBlock& block) { return block.contains(address); };
    if (address.size() == IPV6_BYTES) {
        if (std::ranges::none_of(EMBEDDED_IPV4, contains)) {
            return GLOBAL_IPV6.contains(address) && std::ranges::none_of(SPECIAL_IPV6, contains);
        }
        address = BytesView(address.data() + IPV6_BYTES - IPV4_BYTES, IPV4_BYTES);
    }
    return address.size() == IPV4_BYTES && std::ranges::none_of(SPECIAL_IPV4, contains);
}

bool is_loopback(std::string_view host) {
    const auto address = parse_ip_address(host);
    if (!address) {
        return host == "localhost";
    }
    return address->size() == IPV4_BYTES ? (*address)[0] == 127
                                         : address == parse_ip_address("::1");
}

}  // namespace otento::notify
