// Feeds arbitrary bytes to the fleet's parsers: HAProxy's statistics, a node's responses, the
// fleet's own files, and responses of ECS and the load balancer.
#include <fleet/cloud/control.hpp>
#include <fleet/cloud/node_task.hpp>
#include <fleet/cloud/stack.hpp>
#include <fleet/cloud/target_group.hpp>
#include <fleet/cluster_client/cluster_client.hpp>
#include <fleet/haproxy/haproxy.hpp>
#include <fleet/machine/legacy_cluster.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const std::string text(reinterpret_cast<const char*>(data), size);
    if (const auto servers = haproxy::read_stat(text)) {
        ASSERT(servers->size() <= size);
    }
    if (auto document = jsonrpc::parse(text)) {
        static_cast<void>(cluster_client::parse_node_status({*std::move(document), 3}));
    }
    static_cast<void>(machine::from_legacy_json(text));
    if (const auto fleet = machine::from_json(text)) {
        ASSERT(*machine::from_json(machine::to_json(*fleet)) == *fleet);
    }
    if (const auto identity = cloud::read_identity(text)) {
        ASSERT(!identity->host.empty());
    }
    static_cast<void>(cloud::read_target_health(bytes_of(text)));
    static_cast<void>(cloud::read_stack(bytes_of(text)));
    static_cast<void>(cloud::read_archive_head(text));
    static_cast<void>(cloud::read_request(text));
    static_cast<void>(cloud::read_report(text));
    return 0;
}
