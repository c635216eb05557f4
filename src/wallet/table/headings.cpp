#include <wallet/table/headings.hpp>

#include <common/base/utf8.hpp>

#include <algorithm>

namespace otento::table {
namespace {

/// The normalized headings of one meaning. Each is enclosed in spaces.
struct Spellings {
    Heading heading;
    std::string_view words;
};
constexpr Spellings SPELLINGS[] = {
    {{Column::email, true}, " email emailaddress メール メールアドレス "},
    {{Column::email, false},
     " mail mailaddress emails emailaddr emailid workemail workemailaddress businessemail "
     "companyemail corporateemail employeeemail useremail primaryemail recipientemail eメール "
     "eメールアドレス emailアドレス mailアドレス 電子メール 電子メールアドレス メアド 会社メール "
     "会社メールアドレス 社用メール 社用メールアドレス 社員メールアドレス ﾒｰﾙ ﾒｰﾙｱﾄﾞﾚｽ "},
    {{Column::amount, true}, " amount 金額 "},
    {{Column::amount, false},
     " amounts amt coins coin coinamount points pay payment paymentamount payamount payout netpay "
     "salary wage wages 支給額 支給金額 支払額 支払金額 支払い金額 付与額 付与数 付与ポイント "
     "付与コイン 振込額 振込金額 給与 給与額 コイン コイン数 ポイント ポイント数 "},
    {{Column::name, true}, " name 氏名 名前 "},
    {{Column::name, false},
     " fullname displayname employeename staffname お名前 姓名 社員名 社員氏名 従業員名 "
     "従業員氏名 表示名 フルネーム "},
    {{Column::given_name, true}, " firstname givenname forename 名 "},
    {{Column::family_name, true}, " lastname familyname surname 姓 名字 苗字 "},
    {{Column::department, true}, " department 部署 部署名 "},
    {{Column::department, false}, " dept departmentname 所属 所属部署 所属名 部門 部門名 "},
    {{Column::reading, true}, " reading フリガナ ふりがな "},
    {{Column::reading, false},
     " namereading kana namekana furigana phoneticname よみ 読み よみがな 読み仮名 ヨミガナ カナ "
     "かな "
     "ﾌﾘｶﾞﾅ 氏名カナ 氏名かな カナ氏名 氏名フリガナ 氏名ふりがな "},
    {{Column::given_reading, true}, " メイ めい 名カナ 名かな "},
    {{Column::family_reading, true}, " セイ せい 姓カナ 姓かな "},
};
constexpr std::string_view TOTAL_LABELS = " total totals grandtotal sum 合計 総計 総合計 計 ";
/// A remark with one of these words means that the column holds a multiple of the amount.
constexpr std::string_view SCALE_REMARKS[] = {"千", "万", "thousand", "000", "cents"};
/// A remark with one of these words means that the column holds the reading of a name.
constexpr std::string_view READING_REMARKS[] = {"カナ", "かな", "ｶﾅ", "ガナ", "がな", "ｶﾞﾅ"};
constexpr size_t HEADING_BYTES_MAX = 120;

bool is_blank(char32_t c) {
    return c <= U' ' || c == U'\u00a0' || (c >= U'\u2000' && c <= U'\u200f') || c == U'\u202f' ||
           c == U'\u2060' || c == U'\u3000' || c == U'\ufeff';
}

/// A heading in lowercase, without spaces and punctuation.
struct NormalizedHeading {
    std::string word{};
    std::string remark{};  ///< The text after the first opening parenthesis.
};

NormalizedHeading normalize_heading(std::string_view text) {
    NormalizedHeading out;
    std::string* part = &out.word;
    while (!text.empty()) {
        const Utf8Character next = first_character(text);
        const std::string_view bytes = text.substr(0, std::max<size_t>(next.size, 1));
        text.remove_prefix(bytes.size());
        char32_t c =
            next.code >= U'！' && next.code <= U'～' ? next.code - U'！' + U'!' : next.code;
        c = c >= U'A' && c <= U'Z' ? c - U'A' + U'a' : c;
        if ((c == U'(' || c == U'[' || c == U'【') && !out.word.empty()) {
            part = &out.remark;
        } else if ((c >= U'a' && c <= U'z') || (c >= U'0' && c <= U'9')) {
            part->push_back(static_cast<char>(c));
        } else if (c >= 0x80 && !is_blank(c) &&
                   std::u32string_view(U"‐‑–—・※【】").find(c) == std::u32string_view::npos) {
            part->append(bytes);
        }
    }
    return out;
}

bool lists_word(std::string_view words, const std::string& word) {
    return !word.empty() && words.find(" " + word + " ") != std::string_view::npos;
}

/// Returns the heading of the column that holds the reading of `column`, if that is a name.
std::optional<Heading> reading_heading(Column column) {
    switch (column) {
        case Column::name:
        case Column::reading:
            return Heading{.column = Column::reading};
        case Column::given_name:
            return Heading{.column = Column::given_reading};
        case Column::family_name:
            return Heading{.column = Column::family_reading};
        default:
            return std::nullopt;
    }
}

}  // namespace

std::optional<Heading> recognize_heading(std::string_view text) {
    if (text.size() > HEADING_BYTES_MAX) {
        return std::nullopt;
    }
    const NormalizedHeading heading = normalize_heading(text);
    const auto is_remarked = [&](std::string_view word) { return heading.remark.contains(word); };
    if (std::ranges::any_of(SCALE_REMARKS, is_remarked)) {
        return std::nullopt;
    }
    for (const Spellings& spellings : SPELLINGS) {
        if (lists_word(spellings.words, heading.word)) {
            if (std::ranges::any_of(READING_REMARKS, is_remarked)) {
                return reading_heading(spellings.heading.column);
            }
            return Heading{.column = spellings.heading.column,
                           .is_usual = spellings.heading.is_usual && heading.remark.empty()};
        }
    }
    return std::nullopt;
}

bool is_total_label(std::string_view text) {
    return text.size() <= HEADING_BYTES_MAX &&
           lists_word(TOTAL_LABELS, normalize_heading(text).word);
}

std::string_view trim_cell(std::string_view text) {
    size_t begin = text.size();
    size_t end = text.size();
    for (size_t at = 0; at < text.size();) {
        const Utf8Character next = first_character(text.substr(at));
        const size_t size = std::max<size_t>(next.size, 1);
        if (next.size == 0 || !is_blank(next.code)) {
            begin = std::min(begin, at);
            end = at + size;
        }
        at += size;
    }
    return text.substr(begin, end - begin);
}

}  // namespace otento::table
