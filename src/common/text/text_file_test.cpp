#include <common/text/testing/temporary_folder.hpp>
#include <common/text/text_decoder.hpp>
#include <common/text/text_file.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace otento::text {
namespace {

using namespace std::string_literals;

/// Encodes `text` as UTF-16. The defaults match PowerShell's `>`: little-endian, with a byte-order
/// mark.
std::string utf16(std::u16string_view text, bool big = false, bool mark = true) {
    std::string out;
    const auto add = [&](char16_t unit) {
        const char low = static_cast<char>(unit & 0xff);
        const char high = static_cast<char>(unit >> 8);
        out += big ? high : low;
        out += big ? low : high;
    };
    if (mark) {
        add(0xfeff);
    }
    for (const char16_t unit : text) {
        add(unit);
    }
    return out;
}

std::string text_of(const std::string& bytes) {
    const auto text = decode_text(bytes, "f");
    return text ? *text : "error: " + text.error().message;
}

TEST(TextFile, the_same_text_however_it_was_saved) {
    const std::string text = "{\n  \"a\": \"会社 😀\"\n}\n";
    EXPECT_EQ(text_of(text), text);
    EXPECT_EQ(text_of("\xef\xbb\xbf" + text), text);
    EXPECT_EQ(text_of("{\r\n  \"a\": \"会社 😀\"\r\n}\r\n"), text);
    EXPECT_EQ(text_of("{\r  \"a\": \"会社 😀\"\r}\r"), text);
    constexpr std::u16string_view WIDE = u"{\r\n  \"a\": \"会社 😀\"\r\n}\r\n";
    for (const bool big : {false, true}) {
        for (const bool mark : {false, true}) {
            EXPECT_EQ(text_of(utf16(WIDE, big, mark)), text) << big << mark;
        }
    }
    EXPECT_EQ(text_of(""), "");
    EXPECT_EQ(text_of("\xef\xbb\xbf"), "");
    EXPECT_EQ(text_of("7"), "7");
}

TEST(TextFile, an_unknown_encoding_is_reported_with_line_and_remedy) {
    EXPECT_EQ(text_of("a\nb\n\x93\xfa\x96\x7b"),  // Shift_JIS
              "error: f: line 3: invalid UTF-8 (byte 0x93): the file is in another encoding, such "
              "as Shift_JIS or Windows-1252, or is not a text file; save it as UTF-8");
    EXPECT_EQ(text_of("[\"half\n\0\0\0\0"s),
              "error: f: line 2: found a zero byte: the file is damaged or is not a text file");
    EXPECT_EQ(text_of(utf16(u"ab") + "c"),
              "error: f: line 1: the UTF-16 text ends in the middle of a character; save the file "
              "as UTF-8");
    EXPECT_EQ(text_of(utf16(u"ab") + "\x01\xd8z\0"s),
              "error: f: line 1: damaged UTF-16 text; save the file as UTF-8");
}

TEST(TextFile, input_may_be_split_at_any_byte) {
    const std::string utf8 = "a\r\nb 会社 😀\r\r\nc\n\rend, long enough for a word of plain text";
    for (const std::string& bytes : {utf8, "\xef\xbb\xbf" + utf8, utf16(u"x\r\n会社 😀\r\ny")}) {
        const std::string whole = text_of(bytes);
        for (size_t cut = 0; cut <= bytes.size(); ++cut) {
            TextDecoder decoder;
            std::string out;
            ASSERT_TRUE(decoder.feed(std::string_view(bytes).substr(0, cut), false, out));
            ASSERT_TRUE(decoder.feed(std::string_view(bytes).substr(cut), false, out));
            ASSERT_TRUE(decoder.feed({}, true, out));
            EXPECT_EQ(out, whole) << cut;
        }
    }
}

TEST(TextFile, rejects_directories_devices_and_oversized_files) {
    const testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/f";
    EXPECT_EQ(read_text_file(folder.path()).error().message,
              folder.path() + " is a directory, not a file");
    EXPECT_EQ(read_text_file("/dev/zero").error().message, "/dev/zero is a device, not a file");
    EXPECT_EQ(read_text_file("/dev/null").value(), "") << "the usual way to say: nothing";
    EXPECT_EQ(read_text_file(path).error().message,
              path + ": cannot open: No such file or directory");
    {
        std::ofstream file(path);
    }
    // A sparse file, which uses no disk space.
    std::filesystem::resize_file(path, uintmax_t{1} << 40);
    EXPECT_EQ(read_text_file(path).error().message,
              path + ": the file is larger than the limit of 16 MiB");
}

TEST(TextFile, what_is_written_reads_back) {
    const testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/f";
    ASSERT_TRUE(write_text_file(path, "one\n", false));
    ASSERT_TRUE(write_text_file(path, "two\n", true));
    EXPECT_EQ(read_text_file(path).value(), "two\n");
}

}  // namespace
}  // namespace otento::text
