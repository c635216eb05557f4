// This is the only file that includes libzip and Expat.
#include <wallet/table/package.hpp>

#include <expat.h>
#include <fmt/format.h>
#include <zip.h>

#include <algorithm>

namespace otento::table {
namespace {

constexpr size_t XML_CHUNK_BYTES = size_t{256} << 10;
constexpr size_t XML_DEPTH_MAX = 64;
/// Expat buffers a tag or comment until it ends, and scans it again with each chunk.
constexpr size_t XML_TOKEN_BYTES_MAX = size_t{1} << 20;
/// A character that a workbook escapes as _xHHHH_ takes seven bytes.
constexpr size_t XML_TEXT_BYTES_MAX = 7 * (CELL_BYTES_MAX + 1);

std::string_view local_name(std::string_view name) {
    return name.substr(name.rfind(':') + 1);
}

/// Connects an Expat parser to XmlHandlers.
struct XmlParser {
    explicit XmlParser(const XmlHandlers& callbacks) : handlers(callbacks) {
        ASSERT(expat != nullptr);
        XML_SetUserData(expat.get(), this);
        XML_SetElementHandler(expat.get(), on_start, on_end);
        XML_SetCharacterDataHandler(expat.get(), on_text);
        XML_SetStartDoctypeDeclHandler(expat.get(), on_doctype);
    }

    static void on_start(void* data, const char* name, const char** attributes) {
        auto& self = *static_cast<XmlParser*>(data);
        self.text.clear();
        self.made_progress = true;
        if (++self.depth > XML_DEPTH_MAX) {
            XML_StopParser(self.expat.get(), XML_FALSE);
        } else if (!self.finished) {
            self.handlers.start(local_name(name), XmlAttributes(attributes));
        }
    }
    static void on_end(void* data, const char* name) {
        auto& self = *static_cast<XmlParser*>(data);
        --self.depth;
        if (!self.finished && self.handlers.end &&
            !self.handlers.end(local_name(name), self.text)) {
            self.finished = true;
        }
        self.text.clear();
    }
    static void on_text(void* data, const char* characters, int size) {
        auto& self = *static_cast<XmlParser*>(data);
        self.made_progress = true;
        self.text.append(
            characters, std::min(static_cast<size_t>(size), XML_TEXT_BYTES_MAX - self.text.size()));
    }
    // A package must not have a DTD (ECMA-376 part 2, "XML usage"). Without one, there are no
    // entities that could expand or name other files.
    static void on_doctype(void* data, const char*, const char*, const char*, int) {
        XML_StopParser(static_cast<XmlParser*>(data)->expat.get(), XML_FALSE);
    }

    const XmlHandlers& handlers;
    std::unique_ptr<XML_ParserStruct, decltype(&XML_ParserFree)> expat{XML_ParserCreate(nullptr),
                                                                       XML_ParserFree};
    std::string text;
    size_t depth = 0;
    bool finished = false;
    bool made_progress = false;
};

}  // namespace

std::string_view XmlAttributes::operator[](std::string_view name) const {
    for (const char* const* pair = pairs_; *pair != nullptr; pair += 2) {
        if (local_name(pair[0]) == name && !std::string_view(pair[0]).starts_with("xmlns")) {
            return pair[1];
        }
    }
    return {};
}

bool XmlAttributes::is_true(std::string_view name) const {
    const std::string_view value = (*this)[name];
    return value == "1" || value == "true";
}

Problem damaged_workbook(const Message& detail) {
    return {.text = msg::workbook_unreadable({.cause = detail})};
}

Package::Package(zip* archive) : archive_(archive, zip_discard) {}

Result<Package, Problem> Package::open(std::string_view bytes) {
    zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
    zip_t* archive =
        source == nullptr ? nullptr : zip_open_from_source(source, ZIP_RDONLY, nullptr);
    if (archive == nullptr) {
        zip_source_free(source);
        return Err(damaged_workbook(msg::zip_incomplete()));
    }
    return Package(archive);
}

bool Package::contains(const std::string& path) const {
    return zip_name_locate(archive_.get(), path.c_str(), ZIP_FL_NOCASE) >= 0;
}

Result<void, Problem> Package::read_xml(const std::string& path, const XmlHandlers& handlers) {
    const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(
        zip_fopen(archive_.get(), path.c_str(), ZIP_FL_NOCASE), zip_fclose);
    if (!file) {
        return Err(damaged_workbook(msg::part_missing()));
    }
    XmlParser parser(handlers);
    std::string chunk(XML_CHUNK_BYTES, '\0');
    size_t token_bytes = 0;
    for (bool last = false; !last && !parser.finished;) {
        const zip_int64_t size = zip_fread(file.get(), chunk.data(), chunk.size());
        if (size < 0) {
            return Err(damaged_workbook(msg::part_damaged()));
        }
        // The sizes in the archive's directory may be false, so count the bytes that come out.
        unpacked_bytes_ += static_cast<size_t>(size);
        if (unpacked_bytes_ > UNPACKED_BYTES_MAX) {
            return Err(Problem{.text = msg::workbook_too_large({.max = UNPACKED_BYTES_MAX >> 20})});
        }
        last = size == 0;
        parser.made_progress = false;
        const bool parsed = XML_Parse(parser.expat.get(), chunk.data(), static_cast<int>(size),
                                      last ? 1 : 0) == XML_STATUS_OK;
        token_bytes = parser.made_progress ? 0 : token_bytes + static_cast<size_t>(size);
        if ((!parsed && !parser.finished) || token_bytes > XML_TOKEN_BYTES_MAX) {
            return Err(damaged_workbook(msg::part_invalid_xml()));
        }
    }
    return {};
}

}  // namespace otento::table
