// The only file of this module that includes pugixml.
#include <common/aws/s3_response.hpp>

#include <pugixml.hpp>

#include <charconv>

namespace otento::aws {
namespace {

/// Parses `xml` into `document`. Returns false if it is not well-formed XML.
bool load(pugi::xml_document& document, BytesView xml) {
    return static_cast<bool>(document.load_buffer(
        xml.data(), xml.size(), pugi::parse_default | pugi::parse_ws_pcdata_single,
        pugi::encoding_utf8));
}

std::optional<uint64_t> to_number(std::string_view text) noexcept {
    uint64_t out = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(out)
                                                                    : std::nullopt;
}

}  // namespace

Result<S3List, std::string> parse_list(BytesView xml) {
    pugi::xml_document document;
    const pugi::xml_node root =
        load(document, xml) ? document.child("ListBucketResult") : pugi::xml_node();
    if (!root) {
        return Err(std::string("the response is not an S3 object list"));
    }
    S3List out;
    for (const pugi::xml_node& entry : root.children("Contents")) {
        const std::string_view key = entry.child_value("Key");
        const auto bytes = to_number(entry.child_value("Size"));
        if (key.empty() || !bytes) {
            return Err(std::string("the S3 object list has an entry without a key or size"));
        }
        out.objects.push_back({.key = std::string(key), .bytes = *bytes});
    }
    if (std::string_view(root.child_value("IsTruncated")) == "true") {
        out.next = root.child_value("NextContinuationToken");
        if (out.next.empty()) {
            return Err(
                std::string("the S3 object list is truncated but has no continuation token"));
        }
    }
    return out;
}

std::optional<S3Error> parse_error(BytesView xml) {
    pugi::xml_document document;
    if (!load(document, xml)) {
        return std::nullopt;
    }
    // S3 uses <Error> as the root. Services with the Query protocol wrap it in <ErrorResponse>.
    const pugi::xml_node bare = document.child("Error");
    const pugi::xml_node root = bare ? bare : document.child("ErrorResponse").child("Error");
    if (!root) {
        return std::nullopt;
    }
    return S3Error{.code = root.child_value("Code"),
                   .message = root.child_value("Message"),
                   .region = root.child_value("Region")};
}

}  // namespace otento::aws
