#include <wallet/api/errors.hpp>

#include <wallet/api/features.hpp>

#include <algorithm>

namespace otento::api {
namespace {

constexpr ErrorStatus ERROR_STATUSES[] = {
    {INVALID_REQUEST, 400},
    {INVALID_AMOUNT, 400},
    {INVALID_CSV, 400},
    {IDEMPOTENCY_KEY_REQUIRED, 400},
    {INSUFFICIENT_FUNDS, 400},
    {ALLOWANCE_EXCEEDED, 400},
    {SELF_PAYMENT, 400},
    {AUTHENTICATION_REQUIRED, 403},
    {INVALID_PROVIDER_TOKEN, 403},
    {ACCOUNT_DISABLED, 403},
    {ACCOUNT_NOT_REGISTERED, 403},
    {EMAIL_NOT_VERIFIED, 403},
    {LOGIN_NOT_ALLOWED, 403},
    {AMBIGUOUS_EMAIL, 409},
    {MERGE_NOT_ALLOWED, 409},
    {TOO_MANY_TOKENS, 409},
    {REQUEST_TOO_LARGE, 413},
    {RATE_LIMITED, 429},
    {PERMISSION_DENIED, 403},
    {INSUFFICIENT_SCOPE, 403},
    {INVALID_CSRF_TOKEN, 403},
    {INVALID_CHAT_SIGNATURE, 403},
    {DEMO_LOGIN_DISABLED, 403},
    {SELF_APPROVAL, 403},
    {APPROVAL_LIMIT_EXCEEDED, 403},
    {SIGNING_POLICY_VIOLATION, 403},
    {USER_NOT_FOUND, 404},
    {PAYMENT_NOT_FOUND, 404},
    {TRANSACTION_NOT_FOUND, 404},
    {NOT_ATTESTED_YET, 409},
    {ATTESTATION_NOT_SET_UP, 409},
    {PROPOSAL_NOT_FOUND, 404},
    {PROPOSAL_GROWN, 409},
    {MASTER_KEY_MISMATCH, 503},
    {PAYROLL_NOT_FOUND, 404},
    {PAYROLL_CHANGED, 409},
    {ROUTE_NOT_FOUND, 404},
    {METHOD_NOT_ALLOWED, 405},
    {IDEMPOTENCY_KEY_REUSED, 409},
    {TOKEN_NAME_TAKEN, 409},
    {LAST_ADMINISTRATOR, 409},
    {ACCOUNT_CONFLICT, 409},
    {DATABASE_ERROR, 503},
    {CHAIN_UNAVAILABLE, 503},
    {WALLET_OVERLOADED, 503},
    {SIGNER_UNAVAILABLE, 503},
    {WALLET_NOT_INITIALIZED, 503},
    {INTERNAL_ERROR, 503},
};

}  // namespace

std::span<const ErrorStatus> error_statuses() noexcept {
    static const std::vector<ErrorStatus> ALL = [] {
        std::vector<ErrorStatus> out(std::begin(ERROR_STATUSES), std::end(ERROR_STATUSES));
        for (const Feature& feature : features()) {
            out.insert(out.end(), feature.errors.begin(), feature.errors.end());
        }
        return out;
    }();
    return ALL;
}

net::HttpResponse error_response(const Error& error, Language language) {
    jsonrpc::Writer out;
    out.begin_object()
        .key("error")
        .string(error.text.in(language))
        .key("code")
        .string(error.code.name);
    net::HttpResponse response = json(out.end_object().take());
    const auto all = error_statuses();
    const auto found = std::ranges::find(all, error.code, &ErrorStatus::code);
    response.status = found == all.end() ? 500 : found->status;
    if (response.status == 429 || response.status == 503) {
        response.headers.emplace_back("Retry-After", "1");
    }
    return response;
}

}  // namespace otento::api
