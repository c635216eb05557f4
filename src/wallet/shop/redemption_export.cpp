#include <wallet/shop/redemption_export.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/shop/redemptions.hpp>
#include <wallet/users/company.hpp>

#include <cctz/civil_time.h>

#include <chrono>

namespace otento::shop {
namespace {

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
        return users::format_time("%Y-%m-%d %H:%M:%S", static_cast<uint64_t>(ms), zone);
    }

    /// Returns the cells of a line. Refunds have their own column, because a spreadsheet-safe cell
    /// cannot start with a minus sign. An unverified address could match another employee.
    [[nodiscard]] std::vector<std::string> cells(const ExportLine& line) const {
        const Redemption& one = *line.redemption;
        const std::string amount = money::format_amount(one.price, decimals);
        return {time(line.at_ms),
                label("movement", line.is_refund ? "refund" : "redemption").in(language),
                money::text_cell(one.user.name),
                one.user.email_trusted ? one.user.email : "",
                money::text_cell(one.user.department),
                money::text_cell(one.reward_name),
                line.is_refund ? "" : amount,
                line.is_refund ? amount : "",
                label("redemption", to_string(one.status())).in(language),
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
    TRY(const auto company, users::read_company(services.database));
    const ExportFormat format{
        .zone = company.zone(), .language = language, .decimals = services.coin.decimals};
    TRY(const MonthRange range, parse_month(month, format.zone));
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
    // Spreadsheets refer to columns by position, so new columns must go at the end.
    money::Table out{money::headings(msg::redemption_headings().in(language))};
    for (const ExportLine& line : lines) {
        out.push_back(format.cells(line));
    }
    return out;
}

}  // namespace otento::shop
