#include <fleet/fleet_commands/task_services.hpp>

#include <common/base/printable.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/sources/source_check.hpp>
#include <fleet/cluster_client/cluster_client.hpp>
#include <fleet/machine/process.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::fleet_commands {
namespace {

constexpr size_t GENESIS_BYTES_MAX = size_t{1} << 30;

/// Returns the chain ID of a genesis file, or 0 if it cannot be read. The node reports such a file.
uint64_t chain_id_in(const Bytes& genesis) {
    const auto document = jsonrpc::parse(std::string(as_text(genesis)),
                                         {.values_max = 1u << 25, .bytes_max = GENESIS_BYTES_MAX});
    const auto config = document ? document->root().find("config") : std::nullopt;
    return config ? jsonrpc::number_of<uint64_t>(*config, "chainId") : 0;
}

}  // namespace

void print_task_line(std::string_view text) {
    fmt::print("{}\n", printable(text));
    std::fflush(stdout);
}

std::string sibling_node_program() {
    std::error_code error;
    return (std::filesystem::read_symlink("/proc/self/exe", error).parent_path() / "otento")
        .string();
}

Result<std::optional<cloud::ArchiveHead>, std::string> query_archive_head(
    const std::string& location) {
    TRY(std::string output,
        machine::output_of({sibling_node_program(), "archive", "head", "--json", location}));
    return cloud::read_archive_head(std::move(output));
}

TaskServices::TaskServices(const cloud::TaskSettings& settings, aws::Environment environment)
    : settings_(settings), environment_(std::move(environment)) {
    if (const auto location = cloud::read_s3_location(settings.control)) {
        aws::S3& bucket = control_bucket_.emplace(
            cloud::s3_options(environment_, location->bucket, {}), credentials_, *http_, clock_);
        control_.emplace(bucket, location->key);
    }
}

aws::Service TaskServices::service(const aws::ServiceName& name) {
    return {name,
            {.region = aws::find_region(environment_).value_or("us-east-1"),
             .endpoint = aws::find_endpoint(environment_, name)},
            credentials_,
            *http_,
            clock_};
}

Result<cloud::TaskIdentity, std::string> TaskServices::identity() {
    // The task cannot start without its identity, so this request gets the default timeouts.
    const auto response =
        aws::make_http()->send({.endpoint = settings_.metadata, .path = "/task"}, {});
    if (!response || response->status != 200) {
        return Err(fmt::format(
            "cannot read this task's identity from the ECS metadata endpoint: {}",
            response ? fmt::format("status {}", response->status) : response.error().text));
    }
    return cloud::read_identity(std::string(as_text(response->body)));
}

Result<std::optional<Bytes>, aws::Failure> TaskServices::download(const std::string& url) {
    const auto location = cloud::read_s3_location(url);
    if (!location) {
        return std::optional<Bytes>();
    }
    return aws::S3(cloud::s3_options(environment_, location->bucket, {}), credentials_, *http_,
                   clock_)
        .get(location->key, GENESIS_BYTES_MAX);
}

Result<GenesisFile, std::string> TaskServices::genesis() {
    const auto given = download(settings_.genesis);
    const auto archived = download(settings_.archive + "/genesis.json");
    const bool has_archive = archived && *archived;
    if (given && *given) {
        if (!archived && archived.error().temporary) {
            return Err("cannot read the archive's genesis file, and will retry: " +
                       archived.error().text);
        }
        const uint64_t own = has_archive ? chain_id_in(**archived) : 0;
        const uint64_t wanted = own == 0 ? 0 : chain_id_in(**given);
        const auto check =
            sources::check_source({settings_.genesis, {.chain_id = wanted}}, {.chain_id = own});
        if (!check.is_foreign()) {
            return GenesisFile{.content = **given};
        }
        std::string warning = check.problem +
                              ", so this task uses the archive's genesis file; upload the "
                              "ledger's own file";
        print_task_line(warning);
        return GenesisFile{.content = **archived, .warning = std::move(warning)};
    }
    // S3 reports a missing object as "access denied" to a role that may not list the bucket.
    if (has_archive && (given || !given.error().temporary)) {
        print_task_line(fmt::format(
            "{} is missing or unreadable, so this task uses the archive's genesis file, which "
            "lacks any forks that were scheduled later",
            settings_.genesis));
        return GenesisFile{.content = **archived};
    }
    return Err(fmt::format(
        "waiting for the genesis file {}: create it with 'otento genesis' and upload it with 'aws "
        "s3 cp'{}",
        settings_.genesis, given ? "" : " (" + given.error().text + ")"));
}

PeerSurvey TaskServices::survey(const std::vector<reconcile::Entry>& peers,
                                const std::string& presented) {
    PeerSurvey out;
    const auto accepts = [&](const std::string& token) {
        for (const reconcile::Entry& peer : peers) {
            const auto node = cluster_client::query_node(
                fmt::format("http://{}:{}", peer.p2p_address.host, settings_.fleet.operator_port),
                cloud::operator_bearer(token, clock_));
            out.member_found = out.member_found || (node && node->raft_id != 0);
            if (node && node->ready) {
                out.token = token;
                return true;
            }
        }
        return false;
    };
    if (peers.empty() || accepts(presented)) {
        return out;
    }
    const auto tokens = tokens_.list();
    if (!tokens) {
        print_task_line(tokens.error().text);
        return out;
    }
    for (const std::string& token : *tokens) {
        if (token != presented && accepts(token)) {
            break;
        }
    }
    return out;
}

std::optional<uint32_t> TaskServices::desired_count() {
    if (settings_.service.empty()) {
        return std::nullopt;
    }
    const auto count = cloud::desired_count(ecs_, ecs_names_);
    if (!count) {
        print_task_line(count.error().text);
        return std::nullopt;
    }
    return *count;
}

Result<void, aws::Failure> TaskServices::protect(const std::string& task, uint32_t minutes) {
    return cloud::protect_task(ecs_, ecs_names_, task, minutes);
}

}  // namespace otento::fleet_commands
