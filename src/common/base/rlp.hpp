// Recursive Length Prefix, Yellow Paper appendix B. Decoding is strict: only canonical encodings
// pass.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/base/uint256.hpp>

#include <string_view>

namespace otento::rlp {

enum class Error {
    input_too_short,     ///< The item's length exceeds the input.
    non_canonical_size,  ///< Length with leading zeros, or a long form where the short one fits.
    unexpected_list,     ///< A list where a string was expected.
    unexpected_string,   ///< A string where a list was expected.
    leading_zero,        ///< Integer with leading zero bytes.
    overflow,            ///< Integer wider than its type.
    unexpected_length,   ///< String of a length other than the fixed one.
    trailing_bytes,      ///< Input continues after the last item.
};

[[nodiscard]] std::string_view to_string(Error error) noexcept;

/// Appends items to a buffer. Lists nest by begin_list/end_list; their header is put in at the end.
class Writer {
  public:
    Writer() = default;

    Writer& string(BytesView view);
    Writer& uint(uint64_t value);
    Writer& uint(const uint256& value);
    /// An item that is already encoded.
    Writer& raw(BytesView encoded);
    Writer& begin_list();
    Writer& end_list();
    /// Room for so many bytes in all.
    void reserve(size_t size);

    /// The encoded bytes; all lists must be closed.
    [[nodiscard]] Bytes take();
    [[nodiscard]] BytesView view() const noexcept {
        ASSERT(open_ == 0);
        return {out_.data(), size_};
    }

  private:
    static constexpr size_t AHEAD = 256;  ///< Most transactions are written with one allocation.

    /// Where the next `size` bytes go.
    [[nodiscard]] uint8_t* room(size_t size);

    Bytes out_;  ///< Longer than what is written.
    size_t size_ = 0;
    /// Where the payload of the innermost open list begins; 0: none is open. The room for its
    /// header, before it, holds the same of the list around it.
    size_t open_ = 0;
};

/// The encodings of many things, in one piece of memory.
class Encodings {
  public:
    /// @param write  Called with a Writer and each of `items`.
    template <typename Items, typename Write>
    Encodings(const Items& items, Write write) {
        constexpr size_t GUESS_MAX = 512;  // Of each, from the size of the first.
        std::vector<size_t> ends;
        ends.reserve(items.size());
        for (const auto& item : items) {
            write(all_, item);
            ends.push_back(all_.view().size());
            if (ends.size() == 1) {
                all_.reserve(items.size() * std::min(GUESS_MAX, ends[0] + 8));
            }
        }
        views_.reserve(ends.size());
        for (size_t begin = 0; const size_t end : ends) {
            views_.push_back(all_.view().subspan(begin, end - begin));
            begin = end;
        }
    }
    Encodings(const Encodings&) = delete;
    Encodings& operator=(const Encodings&) = delete;

    [[nodiscard]] std::span<const BytesView> views() const noexcept { return views_; }

  private:
    Writer all_;
    std::vector<BytesView> views_;
};

/// Reads items of one payload in order.
class Reader {
  public:
    explicit Reader(BytesView payload) noexcept : rest_(payload) {}

    [[nodiscard]] bool at_end() const noexcept { return rest_.empty(); }
    /// True if the next item is a list; false at the end.
    [[nodiscard]] bool next_is_list() const noexcept { return !rest_.empty() && rest_[0] >= 0xc0; }
    /// What has not been read yet.
    [[nodiscard]] BytesView rest() const noexcept { return rest_; }

    [[nodiscard]] Result<BytesView, Error> read_string();
    [[nodiscard]] Result<Reader, Error> read_list();
    /// The next item with its header, whatever it is.
    [[nodiscard]] Result<BytesView, Error> read_raw();
    [[nodiscard]] Result<uint64_t, Error> read_uint64();
    [[nodiscard]] Result<uint256, Error> read_uint256();
    template <size_t N>
    [[nodiscard]] Result<FixedBytes<N>, Error> read_fixed() {
        TRY(const BytesView view, read_string());
        if (view.size() != N) {
            return Err(Error::unexpected_length);
        }
        return FixedBytes<N>::from(view);
    }
    /// trailing_bytes unless everything was read.
    [[nodiscard]] Result<void, Error> finish() const;

  private:
    struct Item {
        size_t header;
        size_t payload;
        bool list;
    };
    [[nodiscard]] Result<Item, Error> next() const;

    BytesView rest_;
};

/// Encoded size of a list or long string header for a payload of `payload` bytes.
[[nodiscard]] size_t header_size(size_t payload) noexcept;

}  // namespace otento::rlp
