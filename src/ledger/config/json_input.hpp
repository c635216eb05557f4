// JSON that an operator wrote: genesis, lists of nodes, key files. Read by jsonrpc's parser; what
// is refused is refused with its place: "genesis.json: line 7, column 12: config.chainId: want a
// number, got true".
#pragma once

#include <common/base/result.hpp>
#include <common/jsonrpc/json.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/error.hpp>
#include <ledger/config/json_position.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::config {

using JsonKind = jsonrpc::Kind;

/// How messages find a text again in the file that it comes from.
struct JsonOrigin {
    /// From an offset of the text on: the line and column of the file, counted from 1.
    struct Seam {
        size_t offset = 0;
        size_t line = 1;
        size_t column = 1;

        /// Moves line and column behind `text`. Characters count, not bytes, as in editors.
        void pass(std::string_view text) noexcept;
    };

    std::string name;    ///< Of the file.
    std::string path{};  ///< Where in the document the text stood; empty if it is the whole.
    std::vector<Seam> seams{Seam{}};  ///< By ascending offset, the first at 0.
};

namespace detail {
struct ParsedJson;
}

/// One value; points into its JsonDocument. Two words and a name, passed by value.
class JsonInput {
  public:
    [[nodiscard]] JsonKind kind() const noexcept { return value_.kind(); }
    [[nodiscard]] bool is_null() const noexcept { return value_.is_null(); }
    [[nodiscard]] bool is_string() const noexcept { return value_.is_string(); }
    /// Content of a string; digits of a number as they were written; "true", "false", "null".
    [[nodiscard]] std::string_view text() const noexcept { return value_.text(); }
    /// Number of elements or members.
    [[nodiscard]] size_t size() const noexcept { return value_.size(); }
    /// The name of a member; empty for elements of an array.
    [[nodiscard]] std::string_view key() const noexcept { return key_; }
    /// A member by name in any case; of several the last, as in Go. Empty if absent or no object.
    [[nodiscard]] std::optional<JsonInput> find(std::string_view name) const noexcept;

    /// `what` with the place of this value before it.
    [[nodiscard]] Error error(std::string_view what) const;
    /// "want an object, got a string" and the like, unless it is of this kind.
    [[nodiscard]] Result<void, Error> want(JsonKind kind) const;

    /// Elements of an array, members of an object.
    class Iterator {
      public:
        [[nodiscard]] JsonInput operator*() const noexcept { return {document_, *at_, at_.key()}; }
        Iterator& operator++() noexcept {
            ++at_;
            return *this;
        }
        [[nodiscard]] bool operator!=(const Iterator& other) const noexcept {
            return at_ != other.at_;
        }

      private:
        friend class JsonInput;
        Iterator(const detail::ParsedJson* document, jsonrpc::Value::Iterator at) noexcept
            : document_(document), at_(at) {}
        const detail::ParsedJson* document_;
        jsonrpc::Value::Iterator at_;
    };
    [[nodiscard]] Iterator begin() const noexcept { return {document_, value_.begin()}; }
    [[nodiscard]] Iterator end() const noexcept { return {document_, value_.end()}; }

  private:
    friend class JsonDocument;
    JsonInput(const detail::ParsedJson* document, jsonrpc::Value value,
              std::string_view key) noexcept
        : document_(document), value_(value), key_(key) {}

    const detail::ParsedJson* document_;
    jsonrpc::Value value_;
    std::string_view key_;
};

/// Owns a parsed text. Movable without invalidating its values.
class JsonDocument {
  public:
    explicit JsonDocument(std::unique_ptr<const detail::ParsedJson> parsed);
    JsonDocument(JsonDocument&&) noexcept;
    JsonDocument& operator=(JsonDocument&&) noexcept;
    ~JsonDocument();

    [[nodiscard]] JsonInput root() const noexcept;

  private:
    std::unique_ptr<const detail::ParsedJson> parsed_;
};

/// Parses one JSON document, which must be the whole of `text`. Nesting above JSON_DEPTH_MAX is
/// refused.
[[nodiscard]] Result<JsonDocument, Error> parse_json(std::string text, JsonOrigin origin);

/// The first fault of a text that parse_json refuses; empty if it is JSON.
[[nodiscard]] std::optional<Error> json_fault(std::string_view text, const JsonOrigin& origin);

/// The document in a file, in any encoding that text::read_text_file understands.
[[nodiscard]] Result<JsonDocument, Error> read_json_file(
    const std::string& path, size_t bytes_max = text::TEXT_FILE_BYTES_MAX);

/// What kind of value it is, in words for messages ("an object", "a string", …).
[[nodiscard]] std::string_view describe(JsonKind kind) noexcept;

}  // namespace otento::config
