// Feeds arbitrary bytes to the wallet's file readers: as a whole file, and as one XML part of an
// otherwise valid workbook, which a fuzzer could not reach through the archive's checksums.
#include <wallet/table/records.hpp>

#include <zip.h>

#include <array>

namespace {

using namespace otento;

struct Part {
    const char* path;
    std::string_view content;
};
constexpr std::array<Part, 6> PARTS{{
    {"sheet.xml", R"(<w><row><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row>
                     <row><c t="s"><v>2</v></c><c s="1"><v>1.5</v></c></row></w>)"},
    {"strings.xml", "<s><si><t>email</t></si><si><t>amount</t></si><si><t>a@x</t></si></s>"},
    {"styles.xml",
     R"(<s><numFmt numFmtId="164" formatCode="0"/><cellXfs><xf/><xf numFmtId="164"/></cellXfs></s>)"},
    {"book.xml", R"(<w><sheet name="a" id="1"/></w>)"},
    {"_rels/book.xml.rels", R"(<r><Relationship Id="1" Type="worksheet" Target="sheet.xml"/>
                               <Relationship Type="sharedStrings" Target="strings.xml"/>
                               <Relationship Type="styles" Target="styles.xml"/></r>)"},
    {"_rels/.rels", R"(<r><Relationship Type="officeDocument" Target="book.xml"/></r>)"},
}};

/// Returns a workbook in which the part with this index holds `content`.
std::string workbook_with(size_t index, std::string_view content) {
    zip_source_t* buffer = zip_source_buffer_create(nullptr, 0, 0, nullptr);
    zip_source_keep(buffer);
    zip_t* archive = zip_open_from_source(buffer, ZIP_TRUNCATE, nullptr);
    for (size_t i = 0; i < PARTS.size(); ++i) {
        const std::string_view text = i == index ? content : PARTS[i].content;
        ASSERT(zip_file_add(archive, PARTS[i].path,
                            zip_source_buffer(archive, text.data(), text.size(), 0), 0) >= 0);
        zip_set_file_compression(archive, i, ZIP_CM_STORE, 0);
    }
    ASSERT(zip_close(archive) == 0);
    std::string out(content.size() + 4'096, '\0');
    ASSERT(zip_source_open(buffer) == 0);
    out.resize(static_cast<size_t>(zip_source_read(buffer, out.data(), out.size())));
    zip_source_close(buffer);
    zip_source_free(buffer);
    return out;
}

void read_both_layouts(std::string_view bytes) {
    for (const auto layout : {table::Layout::employees, table::Layout::payroll}) {
        const auto records = table::read_records({.bytes = bytes}, layout);
        ASSERT(records || !records.error().text.empty());
        for (size_t i = 0; records && i < records->size(); ++i) {
            ASSERT((*records)[i].email.size() <= table::CELL_BYTES_MAX + 1);
            ASSERT((*records)[i].email.find('\0') == std::string::npos);
        }
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    const std::string_view bytes(reinterpret_cast<const char*>(data), size);
    if (size > 0 && data[0] < PARTS.size()) {
        read_both_layouts(workbook_with(data[0], bytes.substr(1)));
    } else {
        read_both_layouts(bytes);
    }
    return 0;
}
