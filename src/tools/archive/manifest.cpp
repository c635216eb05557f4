#include <tools/archive/manifest.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/json.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/core.h>

#include <charconv>

namespace otento::archive {
namespace {

using jsonrpc::Document;
using jsonrpc::Value;

/// JSON parser limits that are large enough for a manifest of 100,000 files.
constexpr jsonrpc::ParseLimits LIMITS{
    .depth_max = 8, .values_max = 1U << 21, .bytes_max = size_t{64} << 20};
constexpr size_t MEMBERS_MAX = 10'000;

std::optional<uint64_t> number_member(Value object, const char* name) {
    const auto member = object.find(name);
    const std::string_view text =
        member && member->kind() == jsonrpc::Kind::number ? member->text() : std::string_view();
    uint64_t out = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(out)
                                                                    : std::nullopt;
}

template <size_t N>
std::optional<FixedBytes<N>> hex_member(Value object, const char* name) {
    const auto member = object.find(name);
    return member && member->is_string() ? fixed_from_hex<N>(member->text()) : std::nullopt;
}

Result<Document, std::string> parse_document(std::string_view json) {
    auto document = jsonrpc::parse(std::string(json), LIMITS);
    if (!document) {
        return Err(fmt::format("is not valid JSON: {}", to_string(document.error())));
    }
    const auto format = number_member(document->root(), "format");
    if (!format) {
        return Err(std::string("has no valid format field"));
    }
    if (*format != FORMAT) {
        return Err(
            fmt::format("has format {}, but this version of Otento reads format {}; upgrade Otento",
                        *format, FORMAT));
    }
    return *std::move(document);
}

std::optional<ManifestEntry> parse_entry(Value entry) {
    const auto name = entry.find("name");
    const auto bytes = number_member(entry, "bytes");
    const auto sha256 = hex_member<32>(entry, "sha256");
    const auto hash = hex_member<32>(entry, "hash");
    const auto segment =
        name && name->is_string() && bytes ? parse_segment(name->text(), *bytes) : std::nullopt;
    if (!segment || !sha256 || !hash || number_member(entry, "first") != segment->first ||
        number_member(entry, "last") != segment->last ||
        !equal(BytesView(*hash).first(segment->hash_prefix.size()), segment->hash_prefix)) {
        return std::nullopt;
    }
    return ManifestEntry{.segment = *segment, .sha256 = *sha256, .hash = *hash};
}

}  // namespace

bool has_newer_format(std::string_view json) {
    const auto document = jsonrpc::parse(std::string(json), LIMITS);
    return document && number_member(document->root(), "format").value_or(0) > FORMAT;
}

Result<ChainIdentity, std::string> parse_identity(std::string_view json) {
    TRY(const auto document, parse_document(json));
    const auto chain_id = number_member(document.root(), "chainId");
    const auto genesis = hex_member<32>(document.root(), "genesis");
    if (!chain_id || !genesis) {
        return Err(std::string("has no valid chainId or genesis field"));
    }
    return ChainIdentity{.chain_id = *chain_id, .genesis = *genesis};
}

std::string print_identity(const ChainIdentity& identity) {
    return fmt::format("{{\"format\": {}, \"chainId\": {}, \"genesis\": \"{}\"}}\n", FORMAT,
                       identity.chain_id, to_hex0x(identity.genesis));
}

Result<Manifest, std::string> parse_manifest(std::string_view json) {
    TRY(const auto document, parse_document(json));
    Manifest out;
    const auto genesis = document.root().find("genesis");
    const auto genesis_sha256 = genesis ? hex_member<32>(*genesis, "sha256") : std::nullopt;
    const auto files = document.root().find("files");
    if (!genesis_sha256 || !files || !files->is_array()) {
        return Err(std::string("has no valid genesis or files field"));
    }
    out.genesis_sha256 = *genesis_sha256;
    for (const Value entry : *files) {
        const auto segment = parse_entry(entry);
        const uint64_t next = out.segments.empty() ? 0 : out.segments.back().segment.last + 1;
        if (!segment || segment->segment.first > next || segment->segment.last < next) {
            return Err(fmt::format("has an invalid entry at position {} of its file list",
                                   out.segments.size() + 1));
        }
        out.segments.push_back(*segment);
    }
    const auto members = document.root().find("members");
    if (members && members->is_array() && members->size() <= MEMBERS_MAX) {
        for (const Value member : *members) {
            const auto key = fixed_from_hex<NodeKey::SIZE>(member.text());
            if (!key) {
                return Err(std::string("lists a member whose public key is invalid"));
            }
            out.members.push_back(*key);
        }
    }
    if (document.root().find("generation")) {
        const auto generation = number_member(document.root(), "generation");
        if (!generation || *generation > GENERATION_MAX) {
            return Err(std::string(
                "has an invalid generation field (the counter of restores and recoveries)"));
        }
        out.generation = *generation;
    }
    return out;
}

std::string print_manifest(const Manifest& manifest) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("format").number(FORMAT);
    out.key("genesis").begin_object();
    out.key("file").string(GENESIS_FILE);
    out.key("sha256").string(to_hex(manifest.genesis_sha256));
    out.end_object();
    if (!manifest.segments.empty()) {
        out.key("head").begin_object();
        out.key("number").number(manifest.segments.back().segment.last);
        out.key("hash").data(manifest.segments.back().hash);
        out.end_object();
    }
    out.key("files").begin_array();
    for (const ManifestEntry& listed : manifest.segments) {
        out.begin_object();
        out.key("name").string(listed.segment.name());
        out.key("first").number(listed.segment.first);
        out.key("last").number(listed.segment.last);
        out.key("bytes").number(listed.segment.bytes);
        out.key("sha256").string(to_hex(listed.sha256));
        out.key("hash").data(listed.hash);
        out.end_object();
    }
    out.end_array();
    out.key("members").begin_array();
    for (const NodeKey& member : manifest.members) {
        out.string(to_hex(member));
    }
    out.end_array();
    out.key("generation").number(manifest.generation);
    out.end_object();
    return out.take() + "\n";
}

}  // namespace otento::archive
