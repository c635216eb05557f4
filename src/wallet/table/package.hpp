// Streams the XML parts of an Office Open XML package (ECMA-376 part 2), which is a ZIP archive.
#pragma once

#include <wallet/table/row.hpp>

#include <memory>
#include <string_view>

struct zip;

namespace otento::table {

/// The maximum amount of XML that the wallet unpacks from one workbook.
inline constexpr size_t UNPACKED_BYTES_MAX = size_t{128} << 20;

/// The attributes of an XML element, as the parser's array of alternating names and values.
class XmlAttributes {
  public:
    explicit XmlAttributes(const char* const* pairs) : pairs_(pairs) {}
    /// Returns the value of the attribute with this local name, or an empty string.
    [[nodiscard]] std::string_view operator[](std::string_view name) const;
    /// Returns true if the attribute holds the XML Schema boolean "1" or "true".
    [[nodiscard]] bool is_true(std::string_view name) const;

  private:
    const char* const* pairs_;
};

/// The callbacks for one XML part. Element names have no namespace prefix.
struct XmlHandlers {
    std::function<void(std::string_view name, const XmlAttributes& attributes)> start{};
    /// Receives the text since the last tag, cut off at a length above CELL_BYTES_MAX. Returns
    /// false to stop reading. May be empty.
    std::function<bool(std::string_view name, std::string_view text)> end{};
};

/// An open package. It borrows the file's bytes, and only one thread may use it.
class Package {
  public:
    [[nodiscard]] static Result<Package, Problem> open(std::string_view bytes);

    [[nodiscard]] bool contains(const std::string& path) const;
    /// Parses a part without holding it in memory. Rejects document type declarations, deep
    /// nesting, and more than UNPACKED_BYTES_MAX over all calls.
    [[nodiscard]] Result<void, Problem> read_xml(const std::string& path,
                                                 const XmlHandlers& handlers);

  private:
    explicit Package(zip* archive);

    std::unique_ptr<zip, void (*)(zip*)> archive_;
    size_t unpacked_bytes_ = 0;
};

/// Returns the problem for a workbook that does not follow its format.
[[nodiscard]] Problem damaged_workbook(const Message& detail);

}  // namespace otento::table
