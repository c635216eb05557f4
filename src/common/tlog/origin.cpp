#include <common/tlog/origin.hpp>

#include <common/base/ascii.hpp>
#include <common/base/hex.hpp>
#include <common/tlog/lines.hpp>

#include <algorithm>

namespace otento::tlog {
namespace {

constexpr std::string_view MEMBER_INFIX = "/member/";

}  // namespace

bool is_domain(std::string_view text) {
    const auto allowed = [](char c) {
        return (lower(c) >= 'a' && lower(c) <= 'z') || (c >= '0' && c <= '9') || c == '.' ||
               c == '-' || c == '_';
    };
    return !text.empty() && text.size() <= DOMAIN_BYTES_MAX && std::ranges::all_of(text, allowed);
}

std::string format_origin(const Origin& origin) {
    return origin.domain + '/' + to_hex(origin.genesis) + '/' + std::to_string(origin.generation);
}

std::optional<Origin> parse_origin(std::string_view text) {
    const size_t first = text.find('/');
    const size_t last = text.rfind('/');
    if (first == last) {
        return std::nullopt;
    }
    const std::string_view domain = text.substr(0, first);
    const auto genesis = fixed_from_hex<Hash::SIZE>(text.substr(first + 1, last - first - 1));
    const auto generation = parse_decimal(text.substr(last + 1));
    if (!is_domain(domain) || !genesis || !generation) {
        return std::nullopt;
    }
    Origin origin{std::string(domain), *genesis, *generation};
    if (format_origin(origin) != text) {
        return std::nullopt;
    }
    return origin;
}

std::string member_key_name(std::string_view origin, uint64_t raft_id) {
    return std::string(origin).append(MEMBER_INFIX).append(std::to_string(raft_id));
}

std::optional<uint64_t> member_id(std::string_view origin, std::string_view key_name) {
    const std::string prefix = std::string(origin).append(MEMBER_INFIX);
    if (!key_name.starts_with(prefix)) {
        return std::nullopt;
    }
    return parse_decimal(key_name.substr(prefix.size()));
}

}  // namespace otento::tlog
