#include <cluster/sync/service_records.hpp>

#include <fmt/core.h>

#include <arpa/nameser.h>
#include <netdb.h>
#include <netinet/in.h>
#include <resolv.h>

#include <memory>

namespace otento::sync {
namespace {

constexpr size_t PORT_AT = 4;  // Byte offset of the port, after priority and weight.
constexpr size_t TARGET_AT = 6;

}  // namespace

Result<std::vector<JoinTarget>, std::string> parse_srv_response(BytesView message) {
    ns_msg parsed;
    if (message.size() > NS_MAXMSG ||
        ns_initparse(message.data(), static_cast<int>(message.size()), &parsed) != 0) {
        return Err(std::string("malformed response from the DNS server"));
    }
    std::vector<JoinTarget> out;
    for (int i = 0; i < ns_msg_count(parsed, ns_s_an); ++i) {
        ns_rr record;
        if (ns_parserr(&parsed, ns_s_an, i, &record) != 0) {
            return Err(std::string("malformed response from the DNS server"));
        }
        if (ns_rr_type(record) != ns_t_srv || ns_rr_rdlen(record) <= TARGET_AT) {
            continue;  // For example a CNAME record.
        }
        const uint8_t* data = ns_rr_rdata(record);
        char host[NS_MAXDNAME];
        if (ns_name_uncompress(ns_msg_base(parsed), ns_msg_end(parsed), data + TARGET_AT, host,
                               sizeof host) < 0) {
            return Err(std::string("malformed response from the DNS server"));
        }
        JoinTarget target{.host = host, .p2p_port = load_be<uint16_t>(data + PORT_AT)};
        // A target of "." means that the service is not available.
        if (!target.host.empty() && target.host != "." && target.p2p_port != 0) {
            out.push_back(std::move(target));
        }
    }
    return out;
}

Result<std::vector<JoinTarget>, std::string> resolve_srv(const std::string& name) {
    struct __res_state state = {};
    if (res_ninit(&state) != 0) {
        return Err(std::string("cannot initialize the DNS resolver; check /etc/resolv.conf"));
    }
    const std::unique_ptr<struct __res_state, decltype(&res_nclose)> owned(&state, res_nclose);
    Bytes response(NS_MAXMSG);
    const int size = res_nsearch(&state, name.c_str(), ns_c_in, ns_t_srv, response.data(),
                                 static_cast<int>(response.size()));
    if (size < 0) {
        return Err(fmt::format("{}: {}", name, hstrerror(state.res_h_errno)));
    }
    return parse_srv_response(
        BytesView(response).first(std::min(static_cast<size_t>(size), response.size())));
}

}  // namespace otento::sync
