#include <cluster/sync/state_fetch.hpp>

#include <cluster/consensus/seal.hpp>
#include <cluster/storage/crc32c.hpp>
#include <cluster/sync/damaged_chain.hpp>
#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/disk/durable_file.hpp>
#include <ledger/chain/block_store.hpp>

#include <fmt/core.h>

#include <filesystem>

namespace otento::sync {
namespace {

namespace fs = std::filesystem;

constexpr uint32_t OPEN_TIMEOUT_MS = 60'000;  // Creating a checkpoint may have to wait for a flush.
constexpr uint32_t CHUNK_TIMEOUT_MS = 20'000;
constexpr uint64_t MB = 1 << 20;
/// Marker files in the download directory. Their names start with a dot, which no checkpoint file
/// does.
constexpr const char* OFFER_FILE = "/.offer";
constexpr const char* DOWNLOAD_COMPLETE_FILE = "/.whole";
constexpr const char* VERIFIED_FILE = "/.done";

uint64_t size_of(const std::string& path) {
    std::error_code error;
    const uint64_t size = fs::file_size(path, error);
    return error ? 0 : size;
}

class Fetch {
  public:
    Fetch(p2p::Conversation& from, const FetchOptions& options) : from_(from), options_(options) {}

    [[nodiscard]] Result<void, std::string> run() {
        std::error_code ignored;
        if (fs::exists(options_.directory + DOWNLOAD_COMPLETE_FILE, ignored)) {
            return {};
        }
        if (!resumes()) {
            TRY_VOID(begin());
        }
        for (uint64_t file = 0; file < offer_.files.size(); ++file) {
            TRY_VOID(fetch(file));
        }
        // Opening the database modifies its files, so none may be fetched again after this point.
        TRY_VOID(disk::write_durably(options_.directory + DOWNLOAD_COMPLETE_FILE, {}));
        fs::remove(options_.directory + OFFER_FILE, ignored);
        return disk::sync_folder(options_.directory);
    }

  private:
    [[nodiscard]] std::string path_of(uint64_t file) const {
        return options_.directory + "/" + offer_.files[file].name;
    }

    /// Returns true if an earlier state download can be resumed, because the serving member still
    /// has the database checkpoint that was being downloaded.
    [[nodiscard]] bool resumes() {
        const auto saved = disk::read_file_if_present(options_.directory + OFFER_FILE);
        if (!saved || !*saved) {
            return false;
        }
        auto offer = decode_state_offer(**saved);
        if (!offer || offer->files.empty()) {
            return false;
        }
        offer_ = *std::move(offer);
        return read_chunk(0, 0, 1).has_value();
    }

    [[nodiscard]] Result<void, std::string> begin() {
        std::error_code error;
        fs::remove_all(options_.directory, error);
        fs::create_directories(options_.directory, error);
        if (error) {
            return Err(options_.directory + ": " + error.message());
        }
        TRY(const Bytes response, from_.ask(encode_request(options_.request), OPEN_TIMEOUT_MS));
        auto offer = decode_state_offer(response);
        if (!offer || offer->bytes == 0) {
            return Err(
                std::string("the member could not provide a checkpoint of its state; see its log"));
        }
        offer_ = *std::move(offer);
        const auto space = fs::space(options_.directory, error);
        if (!error && space.available < offer_.bytes) {
            return Err(
                fmt::format("not enough disk space: the state needs {} MB, but {} has {} MB free",
                            offer_.bytes / MB, options_.directory, space.available / MB));
        }
        return disk::write_durably(options_.directory + OFFER_FILE, response);
    }

    [[nodiscard]] Result<Bytes, std::string> read_chunk(uint64_t file, uint64_t offset,
                                                        uint64_t length) {
        TRY(const Bytes response,
            from_.ask(
                encode_request(ReadState{
                    .handle = offer_.handle, .file = file, .offset = offset, .length = length}),
                CHUNK_TIMEOUT_MS));
        auto chunk = decode_state_chunk(response);
        if (!chunk || !chunk->ok) {
            return Err(
                std::string("the sending member has discarded the state checkpoint that this node "
                            "was downloading"));
        }
        if (storage::crc32c(chunk->data) != chunk->crc32c || chunk->data.size() > length) {
            return Err(std::string("a chunk of the state was corrupted in transit"));
        }
        return std::move(chunk->data);
    }

    [[nodiscard]] Result<void, std::string> fetch(uint64_t file) {
        const uint64_t size = offer_.files[file].size;
        uint64_t have = size_of(path_of(file));
        if (have > size) {
            std::error_code ignored;
            fs::remove(path_of(file), ignored);
            have = 0;
        }
        have_ += have;
        if (have == size && size != 0) {
            return {};
        }
        do {
            if (options_.stopping != nullptr && *options_.stopping) {
                return Err(std::string("stopped"));
            }
            options_.alive();
            const uint64_t wanted = std::min<uint64_t>(size - have, CHUNK_BYTES_MAX);
            Bytes chunk;
            if (wanted != 0) {
                TRY(chunk, read_chunk(file, have, wanted));
                if (chunk.empty()) {
                    return Err(
                        std::string("a downloaded file of the state checkpoint is shorter than the "
                                    "sending member announced"));
                }
            }
            have += chunk.size();
            have_ += chunk.size();
            TRY_VOID(disk::append_chunk(path_of(file), chunk, have == size));
            report();
        } while (have < size);
        return {};
    }

    void report() {
        const uint64_t percent = offer_.bytes == 0 ? 100 : have_ * 100 / offer_.bytes;
        if (percent / 5 != reported_ / 5 || reported_ == UINT64_MAX) {
            options_.report(fmt::format("{}, {} of {} MB ({} %)", options_.activity, have_ / MB,
                                        offer_.bytes / MB, percent));
            reported_ = percent;
        }
    }

    p2p::Conversation& from_;
    const FetchOptions& options_;
    StateOffer offer_;
    uint64_t have_ = 0;
    uint64_t reported_ = UINT64_MAX;
};

std::string seal_problem(const chain::Chain& chain, const consensus::MemberKeys& members) {
    const types::Header& head = chain.head()->block->header;
    if (head.number == 0 || chain.config().rule_set_at(head.number) == types::RuleSet::classic) {
        return {};
    }
    const auto verified = consensus::verify_seal(head);
    if (!verified) {
        return std::string(to_string(verified.error()));
    }
    // A restored or imported block has log index 0. Its signer belonged to an earlier cluster.
    const auto log_index =
        chain::BlockStore(chain.store(), chain::BlockStore::first_column(), {}).head_index();
    if (!log_index) {
        return log_index.error();
    }
    if (*log_index == 0) {
        return {};
    }
    const auto key = members.find(verified->seal.raft_id);
    return key != members.end() && key->second == verified->signer
               ? std::string()
               : fmt::format(
                     "the block is not sealed by member {}, which its seal names as the signer",
                     verified->seal.raft_id);
}

}  // namespace

Result<void, std::string> fetch_state(p2p::Conversation& from, const FetchOptions& options) {
    return Fetch(from, options).run();
}

bool has_download(const std::string& directory) {
    std::error_code ignored;
    return fs::exists(directory + OFFER_FILE, ignored) ||
           fs::exists(directory + DOWNLOAD_COMPLETE_FILE, ignored);
}

Result<std::unique_ptr<chain::Chain>, std::string> open_fetched(
    const chain::ChainOptions& options, const consensus::MemberKeys& members) {
    chain::ChainOptions existing = options;
    existing.create = false;
    auto opened = chain::Chain::open(existing);
    if (!opened) {
        return Err("cannot open the fetched state: " + opened.error().detail);
    }
    if (const std::string problem = seal_problem(**opened, members); !problem.empty()) {
        return Err(
            fmt::format("block {} of the fetched state: {}", (*opened)->head_number(), problem));
    }
    return *std::move(opened);
}

Result<VerifiedState, std::string> verify_state(chain::Chain& chain) {
    if (const auto verified_state = chain.prove_state(); !verified_state) {
        return Err("the fetched state does not match its head block: " +
                   verified_state.error().detail);
    }
    return VerifiedState{.applied_index = chain.applied_index(),
                         .number = chain.head_number(),
                         .block_hash = chain.head()->hash};
}

Result<void, std::string> finish_state(const std::string& directory) {
    return disk::write_durably(directory + VERIFIED_FILE, {});
}

Result<void, std::string> adopt_state(const std::string& directory, const std::string& chain,
                                      const std::string& former) {
    std::error_code error;
    if (fs::exists(directory + VERIFIED_FILE, error)) {
        if (read_damage_reason(chain)) {
            TRY(const std::string moved_to, quarantine_chain(chain));
            logger::info("start",
                         "replacing the damaged chain database with the state fetched from a "
                         "member; the damaged database is kept in {}",
                         moved_to);
        }
        // If `former` exists, keep it: it is still being read from and has the older blocks.
        if (fs::exists(chain, error) && !fs::exists(former, error)) {
            fs::rename(chain, former, error);
        }
        fs::remove_all(chain, error);
        fs::rename(directory, chain, error);
        if (error) {
            return Err(fmt::format("cannot move {} to {}: {}", directory, chain, error.message()));
        }
    }
    for (const char* mark : {OFFER_FILE, DOWNLOAD_COMPLETE_FILE, VERIFIED_FILE}) {
        fs::remove(chain + mark, error);
    }
    return disk::sync_folder(fs::path(chain).parent_path().string());
}

}  // namespace otento::sync
