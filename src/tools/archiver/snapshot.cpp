#include <tools/archiver/snapshot.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/precompiles.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <tools/archive/segment_reader.hpp>
#include <tools/archiver/error_codes.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <charconv>

namespace otento::archiver {
namespace {

constexpr uint64_t SNAPSHOT_FORMAT = 1;
/// The same content. Releases that would ignore the state's rule changes reject this number.
constexpr uint64_t SNAPSHOT_FORMAT_WITH_RULE_CHANGES = 2;
constexpr size_t SNAPSHOT_NUMBER_DIGITS = 12;

Err<ToolError> snapshot_damage(const archive::ObjectStore& store, uint64_t number,
                               std::string_view problem) {
    return tool_failure(
        ARCHIVE_SNAPSHOT_DAMAGED,
        fmt::format("{}: the snapshot of block {} is unusable: {}", store.name(), number, problem));
}

}  // namespace

std::string print_descriptor(const SnapshotDescriptor& descriptor) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("format").number(descriptor.has_rule_changes ? SNAPSHOT_FORMAT_WITH_RULE_CHANGES
                                                         : SNAPSHOT_FORMAT);
    out.key("number").number(descriptor.number);
    out.key("bytes").number(descriptor.bytes);
    out.key("blockBytes").number(descriptor.block_bytes);
    if (descriptor.fork) {
        out.key("fork").string(to_string(*descriptor.fork));
    }
    out.key("parts").begin_array();
    for (const Hash& sha256 : descriptor.parts) {
        out.string(to_hex(sha256));
    }
    out.end_array().end_object();
    return out.take() + "\n";
}

std::optional<SnapshotDescriptor> parse_descriptor(std::string_view json) {
    const auto document = jsonrpc::parse(std::string(json));
    const uint64_t format = document ? jsonrpc::number_of<uint64_t>(document->root(), "format") : 0;
    if (format != SNAPSHOT_FORMAT && format != SNAPSHOT_FORMAT_WITH_RULE_CHANGES) {
        return std::nullopt;
    }
    const jsonrpc::Value root = document->root();
    SnapshotDescriptor out{.number = jsonrpc::number_of<uint64_t>(root, "number"),
                           .bytes = jsonrpc::number_of<uint64_t>(root, "bytes"),
                           .block_bytes = jsonrpc::number_of<uint64_t>(root, "blockBytes"),
                           .fork = evm::fork_from_name(jsonrpc::text_of(root, "fork")),
                           .has_rule_changes = format == SNAPSHOT_FORMAT_WITH_RULE_CHANGES};
    for (const jsonrpc::Value part : jsonrpc::elements_of(root, "parts")) {
        const auto sha256 = part.is_string() ? fixed_from_hex<32>(part.text()) : std::nullopt;
        if (!sha256) {
            return std::nullopt;
        }
        out.parts.push_back(*sha256);
    }
    return out;
}

std::string descriptor_name(uint64_t number) {
    return fmt::format("{}/{:012}.json", SNAPSHOTS_FOLDER, number);
}

std::string part_name(uint64_t number, const Hash& sha256) {
    return fmt::format("{}/{:012}-{}.rlp", SNAPSHOTS_FOLDER, number, to_hex(sha256).substr(0, 16));
}

std::optional<uint64_t> snapshot_number_of(std::string_view name) {
    const std::string_view digits = name.substr(name.rfind('/') + 1, SNAPSHOT_NUMBER_DIGITS);
    uint64_t number = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    const bool valid = error == std::errc() && end == digits.data() + SNAPSHOT_NUMBER_DIGITS;
    return valid ? std::optional(number) : std::nullopt;
}

ToolResult<std::vector<uint64_t>> list_snapshots(archive::ObjectStore& store) {
    TRY(const auto files, store.list(SNAPSHOTS_FOLDER));
    std::vector<uint64_t> out;
    for (const archive::StoredFile& file : files) {
        const auto number = snapshot_number_of(file.name);
        if (number && file.name == descriptor_name(*number)) {
            out.push_back(*number);
        }
    }
    std::ranges::sort(out, std::greater<>());
    return out;
}

ToolResult<SnapshotDescriptor> read_descriptor(archive::ObjectStore& store, uint64_t number) {
    TRY(const auto file, store.read(descriptor_name(number)));
    auto descriptor = file ? parse_descriptor(as_text(*file)) : std::nullopt;
    if (!descriptor || descriptor->number != number) {
        return snapshot_damage(store, number,
                               descriptor_name(number) + " is missing, invalid or too new");
    }
    return *std::move(descriptor);
}

ToolResult<void> remove_snapshots(archive::ObjectStore& store,
                                  const std::function<bool(uint64_t)>& unwanted) {
    TRY(const auto files, store.list(SNAPSHOTS_FOLDER));
    // The descriptors go first, so that an interruption leaves no incomplete snapshot.
    for (const bool descriptors : {true, false}) {
        for (const archive::StoredFile& file : files) {
            const auto number = snapshot_number_of(file.name);
            if (number && unwanted(*number) &&
                (file.name == descriptor_name(*number)) == descriptors) {
                TRY_VOID(store.remove(file.name));
            }
        }
    }
    return {};
}

Result<void, std::string> SnapshotChecker::add(BytesView part) {
    if (anchor_) {
        return state_.add(part);
    }
    TRY(anchor_, chain::decode_snapshot_anchor(part, hash_));
    if (const auto body = archive::check_block(anchor_->block.block); !body) {
        return Err("its block " + body.error());
    }
    return {};
}

Result<chain::SnapshotAnchor, std::string> SnapshotChecker::finish() {
    if (!anchor_) {
        return Err(std::string("it has no parts"));
    }
    TRY_VOID(state_.finish(anchor_->header.state_root));
    return *std::move(anchor_);
}

ToolResult<archive::CheckedBlock> read_snapshot_block(archive::ObjectStore& store,
                                                      const archive::Catalog& catalog,
                                                      uint64_t number) {
    TRY(auto block, archive::read_block(store, catalog, number));
    if (!block) {
        return snapshot_damage(store, number, "the archive does not have that block");
    }
    return *std::move(block);
}

ToolResult<chain::SnapshotAnchor> read_snapshot(archive::ObjectStore& store,
                                                const archive::CheckedBlock& block,
                                                database::KeyValueStore* target,
                                                const std::function<bool()>& stop) {
    const uint64_t number = block.header.number;
    TRY(const SnapshotDescriptor descriptor, read_descriptor(store, number));
    SnapshotChecker checker(number, block.hash, target);
    for (const Hash& sha256 : descriptor.parts) {
        if (stop && stop()) {
            return tool_failure(tool_error::TOOL_INTERRUPTED, "stopped by a signal");
        }
        const std::string name = part_name(number, sha256);
        TRY(const auto part, store.read(name));
        if (!part || crypto::sha256(*part) != sha256) {
            return snapshot_damage(store, number,
                                   name + (part ? " does not match its checksum" : " is missing"));
        }
        if (const auto added = checker.add(*part); !added) {
            return snapshot_damage(store, number, added.error());
        }
    }
    auto anchor = checker.finish();
    if (!anchor) {
        return snapshot_damage(store, number, anchor.error());
    }
    anchor->fork = descriptor.fork;
    return *std::move(anchor);
}

ToolResult<std::vector<uint64_t>> verify_snapshots(
    archive::ObjectStore& store,
    const std::function<ToolResult<void>(uint64_t number, const ToolError& damage)>& on_damage) {
    // A snapshot is written after its block, so the catalog is read after the list.
    TRY(const auto numbers, list_snapshots(store));
    std::vector<uint64_t> intact;
    if (numbers.empty()) {
        return intact;
    }
    TRY(const auto catalog, archive::read_catalog(store));
    const auto check = [&](uint64_t number) -> ToolResult<void> {
        TRY(const auto block,
            read_snapshot_block(store, catalog.value_or(archive::Catalog{}), number));
        TRY_VOID(read_snapshot(store, block, nullptr));
        return {};
    };
    for (const uint64_t number : numbers) {
        const auto checked = check(number);
        if (checked) {
            intact.push_back(number);
            continue;
        }
        if (checked.error().code != ARCHIVE_SNAPSHOT_DAMAGED) {
            return Err(checked.error());
        }
        // A running archiver may have deleted an old snapshot meanwhile.
        TRY(const auto descriptor, store.read(descriptor_name(number)));
        if (descriptor) {
            TRY_VOID(on_damage(number, checked.error()));
        }
    }
    return intact;
}

}  // namespace otento::archiver
