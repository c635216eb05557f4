#include <cluster/sync/service_records.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

void add_name(Bytes& out, std::initializer_list<std::string_view> labels) {
    for (const std::string_view label : labels) {
        out.push_back(static_cast<uint8_t>(label.size()));
        append(out, bytes_of(label));
    }
    out.push_back(0);
}

/// Returns a DNS response for `_x._tcp.y` with one SRV record per host. An empty host stands for
/// the root.
Bytes response(const std::vector<std::pair<std::string, uint16_t>>& hosts) {
    Bytes out = {0, 1, 0x81, 0x80, 0, 1, 0, static_cast<uint8_t>(hosts.size()), 0, 0, 0, 0};
    add_name(out, {"_x", "_tcp", "y"});
    append(out, Bytes{0, 33, 0, 1});
    for (const auto& [host, port] : hosts) {
        Bytes data = {0, 1, 0, 1};
        append_be(data, port);
        if (host.empty()) {
            data.push_back(0);
        } else {
            add_name(data, {host, "y"});
        }
        append(out, Bytes{0xc0, 12, 0, 33, 0, 1, 0, 0, 0, 60});
        append_be(out, static_cast<uint16_t>(data.size()));
        append(out, data);
    }
    return out;
}

TEST(ServiceRecords, name_hosts_and_their_ports) {
    const auto found = parse_srv_response(response({{"a", 30303}, {"b", 30304}}));
    EXPECT_EQ(found.value(), (std::vector<JoinTarget>{{.host = "a.y", .p2p_port = 30303},
                                                      {.host = "b.y", .p2p_port = 30304}}));
    EXPECT_TRUE(parse_srv_response(response({{"", 0}}))->empty()) << "no such service";
    EXPECT_TRUE(parse_srv_response(response({}))->empty());
}

TEST(ServiceRecords, reject_a_malformed_response) {
    const Bytes complete = response({{"a", 30303}});
    for (size_t size = 0; size < complete.size(); ++size) {
        EXPECT_FALSE(parse_srv_response(BytesView(complete).first(size))) << size;
    }
    for (size_t at = 12; at < complete.size(); ++at) {
        Bytes wrong = complete;
        wrong[at] = 0xff;
        // Any result is acceptable, as long as it does not crash.
        static_cast<void>(parse_srv_response(wrong).has_value());
    }
}

}  // namespace
}  // namespace otento::sync
