#include <wallet/shop/redemption_export.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/payments/company.hpp>
#include <wallet/shop/redemptions.hpp>

#include <cctz/civil_time.h>

#include <chrono>

namespace otento::shop {
namespace {


// Spreadsheets refer to columns by position, so new columns must go at the end.
constexpr Wording EXPORT_HEADINGS[] = {
    {"time", "日時"},
    {"type", "区分"},
    {"name", "氏名"},
    {"email", "メールアドレス"},
    {"department", "部署"},
    {"reward", "特典"},
    {"redeemed", "交換額"},
    {"refunded", "返金額"},
    {"status", "現在の状況"},
    {"redemption_time", "交換日時"},
    {"note", "メモ"},
    {"reason", "返金の理由"},
    {"redemption_id", "交換ID"},
    {"user_id", "ユーザーID"},
    {"transaction", "トランザクション"},
};
constexpr Wording REDEMPTION_TYPE{"redemption", "交換"};
constexpr Wording REFUND_TYPE{"refund", "返金"};
/// The Japanese names of the values of RedemptionStatus, in order.
constexpr std::string_view JAPANESE_STATUSES[] = {"処理中",   "失敗",   "未対応",
                                                  "対応済み", "返金中", "返金済み"};

/// The start and the end of a month in Unix milliseconds.
struct MonthRange {
    int64_t from_ms = 0;
    int64_t to_ms = 0;
};

Outcome<MonthRange> parse_month(const std::string& text, const cctz::time_zone& zone) {
    const cctz::time_zone utc = cctz::utc_time_zone();
    cctz::time_point<cctz::seconds> start;
    if (text.size() != std::string_view("YYYY-MM").size() ||
        !cctz::parse("%E4Y-%m", text, utc, &start) || cctz::format("%E4Y-%m", start, utc) != text) {
        return fail(INVALID_REQUEST, msg::month_invalid());
    }
    const cctz::civil_month month(cctz::convert(start, utc));
    const auto start_ms = [&](cctz::civil_month of) {
        return std::chrono::milliseconds(cctz::convert(of, zone).time_since_epoch()).count();
    };
    // A time of 0 means that the event has not happened.
    return MonthRange{.from_ms = std::max<int64_t>(start_ms(month), 1),
                      .to_ms = start_ms(month + 1)};
}

struct ExportLine {
    int64_t at_ms = 0;
    bool is_refund = false;
    const Redemption* redemption = nullptr;
};

struct ExportFormat {
    cctz::time_zone zone;
    Language language = Language{};
    unsigned decimals = 0;

    [[nodiscard]] std::string time(int64_t ms) const {
        return cctz::format("%Y-%m-%d %H:%M:%S",
                            cctz::time_point<cctz::seconds>(cctz::seconds(ms / 1000)), zone);
    }

    /// Returns the cells of a line. Refunds have their own column, because a spreadsheet-safe cell
    /// cannot start with a minus sign. An unverified address could match another employee.
    [[nodiscard]] std::vector<std::string> cells(const ExportLine& line) const {
        const Redemption& one = *line.redemption;
        const std::string amount = money::format_amount(one.price, decimals);
        const Wording status{to_string(one.status()),
                             JAPANESE_STATUSES[static_cast<size_t>(one.status())]};
        return {time(line.at_ms),
                std::string((line.is_refund ? REFUND_TYPE : REDEMPTION_TYPE).in(language)),
                money::text_cell(one.user.name),
                one.user.email_trusted ? one.user.email : "",
                money::text_cell(one.user.department),
                money::text_cell(one.reward_name),
                line.is_refund ? "" : amount,
                line.is_refund ? amount : "",
                std::string(status.in(language)),
                time(one.paid_ms),
                money::text_cell(one.note),
                line.is_refund ? money::text_cell(one.reason) : "",
                one.position.id,
                one.user.id,
                line.is_refund && one.refund ? one.refund->transaction : one.payment.transaction};
    }
};

}  // namespace

Outcome<money::Table> export_redemptions(const Services& services, const std::string& month,
                                         Language language) {
    TRY(const auto company, payments::read_company(services.database, services.coin));
    const ExportFormat format{
        .zone = company.zone(), .language = language, .decimals = services.coin.decimals};
    TRY(const MonthRange range, parse_month(month, format.zone));
    TRY(const auto lost, find_lost_refunds(services.database));
    for (const std::string& id : lost) {
        TRY_VOID(settle_redemption(services, id));
    }
    TRY(const auto paid, select_redemptions(services.database, "r.paid_ms >= $1 AND r.paid_ms < $2",
                                            {range.from_ms, range.to_ms}));
    TRY(const auto refunded,
        select_redemptions(services.database, "r.refunded_ms >= $1 AND r.refunded_ms < $2",
                           {range.from_ms, range.to_ms}));
    std::vector<ExportLine> lines;
    for (const Redemption& one : paid) {
        lines.push_back({.at_ms = one.paid_ms, .redemption = &one});
    }
    for (const Redemption& one : refunded) {
        lines.push_back({.at_ms = one.refunded_ms, .is_refund = true, .redemption = &one});
    }
    std::ranges::sort(lines, {}, [](const ExportLine& line) {
        return std::tie(line.at_ms, line.is_refund, line.redemption->position.id);
    });
    money::Table out(1);
    for (const Wording& heading : EXPORT_HEADINGS) {
        out.front().emplace_back(heading.in(language));
    }
    for (const ExportLine& line : lines) {
        out.push_back(format.cells(line));
    }
    return out;
}

}  // namespace otento::shop
