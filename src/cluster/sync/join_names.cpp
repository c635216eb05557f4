#include <cluster/sync/join_names.hpp>

#include <cluster/sync/service_records.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/enode.hpp>

#include <fmt/core.h>
#include <netdb.h>
#include <sys/socket.h>

#include <algorithm>
#include <charconv>
#include <memory>

namespace otento::sync {
namespace {

constexpr std::string_view DNS = "dns:";
constexpr std::string_view SERVICE = "srv:";
constexpr std::string_view FILE_NAME = "file:";
constexpr uint16_t DEFAULT_P2P_PORT = 30303;
constexpr size_t TARGETS_MAX = 1'000;

/// Splits `text` at `separator` and calls `use` with each part, trimmed of blanks. Empty parts are
/// skipped.
template <typename Use>
void for_each_part(std::string_view text, char separator, const Use& use) {
    constexpr std::string_view BLANKS = " \t";
    while (!text.empty()) {
        const size_t end = std::min(text.find(separator), text.size());
        std::string_view part = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        part.remove_prefix(std::min(part.find_first_not_of(BLANKS), part.size()));
        part = part.substr(0, part.find_last_not_of(BLANKS) + 1);
        if (!part.empty()) {
            use(std::string(part));
        }
    }
}

/// Parses `dns:NAME` or `dns:NAME:PORT`. The port defaults to DEFAULT_P2P_PORT.
Result<JoinTarget, std::string> parse_dns(std::string_view text) {
    const std::string name(text.substr(DNS.size()));
    return name.find(':') == std::string::npos && !name.empty()
               ? JoinTarget{.host = name, .p2p_port = DEFAULT_P2P_PORT}
               : parse_join_target(name);
}

void add(JoinNames::Found& out, JoinTarget target) {
    if (std::ranges::find(out.targets, target) == out.targets.end()) {
        out.targets.push_back(std::move(target));
    }
}

/// Resolves a host name and adds all its addresses to `out`.
void resolve_host(const JoinTarget& name, JoinNames::Found& out) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    const int error = ::getaddrinfo(name.host.c_str(), nullptr, &hints, &found);
    const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owned(found, ::freeaddrinfo);
    if (error != 0) {
        out.problem = fmt::format("{}: {}", name.host, ::gai_strerror(error));
        return;
    }
    for (const addrinfo* one = found; one != nullptr; one = one->ai_next) {
        char host[NI_MAXHOST];
        if (::getnameinfo(one->ai_addr, one->ai_addrlen, host, sizeof host, nullptr, 0,
                          NI_NUMERICHOST) == 0) {
            add(out, {.host = host, .p2p_port = name.p2p_port});
        }
    }
}

void add_srv_targets(const std::string& name, JoinNames::Found& out) {
    const auto targets = resolve_srv(name);
    if (!targets) {
        out.problem = targets.error();
        return;
    }
    for (const JoinTarget& target : *targets) {
        add(out, target);
    }
}

void resolve_one(const std::string& text, JoinNames::Found& out) {
    if (text.starts_with(SERVICE)) {
        add_srv_targets(text.substr(SERVICE.size()), out);
        return;
    }
    const bool many = text.starts_with(DNS);
    const auto target = many ? parse_dns(text) : parse_join_target(text);
    if (!target) {
        out.problem = target.error();
    } else if (many) {
        resolve_host(*target, out);
    } else {
        add(out, *target);
    }
}

void read_file(const std::string& path, JoinNames::Found& out) {
    const auto text = text::read_text_file(path);
    if (!text) {
        out.problem = text.error().message;
        return;
    }
    for_each_part(*text, '\n', [&out](const std::string& line) {
        if (line.front() != '#' && out.targets.size() < TARGETS_MAX) {
            resolve_one(line, out);
        }
    });
}

}  // namespace

std::string to_string(const JoinTarget& target) {
    const bool v6 = target.host.find(':') != std::string::npos;
    return fmt::format("{}{}{}:{}", v6 ? "[" : "", target.host, v6 ? "]" : "", target.p2p_port);
}

Result<JoinTarget, std::string> parse_join_target(const std::string& text) {
    if (text.starts_with("enode://")) {
        const auto enode = config::parse_enode(text);
        if (!enode) {
            return Err(enode.error().message);
        }
        return JoinTarget{.host = enode->host, .p2p_port = enode->tcp_port};
    }
    const size_t colon = text.rfind(':');
    JoinTarget out;
    if (colon != std::string::npos) {
        out.host = text.substr(0, colon);
        const char* end = text.data() + text.size();
        const auto [stop, error] = std::from_chars(text.data() + colon + 1, end, out.p2p_port);
        if (error != std::errc{} || stop != end) {
            out.p2p_port = 0;
        }
    }
    if (out.host.size() > 2 && out.host.front() == '[' && out.host.back() == ']') {
        out.host = out.host.substr(1, out.host.size() - 2);
    }
    if (out.host.empty() || out.p2p_port == 0) {
        return Err(
            fmt::format("--join {}: expected HOST:PORT with a member's p2p port, an enode URL, "
                        "dns:NAME, srv:NAME or file:PATH",
                        text));
    }
    return out;
}

Result<JoinNames, std::string> JoinNames::parse(const std::vector<std::string>& lists) {
    JoinNames out;
    for (const std::string& list : lists) {
        for_each_part(list, ',',
                      [&out](std::string part) { out.texts_.push_back(std::move(part)); });
    }
    for (const std::string& text : out.texts_) {
        if (text.starts_with(FILE_NAME) ||
            (text.starts_with(SERVICE) && text.size() > SERVICE.size())) {
            continue;  // The file or record may be created or changed later.
        }
        const auto target = text.starts_with(DNS) ? parse_dns(text) : parse_join_target(text);
        if (!target) {
            return Err(target.error());
        }
    }
    return out;
}

JoinNames::Found JoinNames::resolve() const {
    Found out;
    for (const std::string& text : texts_) {
        if (text.starts_with(FILE_NAME)) {
            read_file(text.substr(FILE_NAME.size()), out);
        } else {
            resolve_one(text, out);
        }
    }
    return out;
}

}  // namespace otento::sync
