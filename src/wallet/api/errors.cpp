#include <wallet/api/errors.hpp>

#include <wallet/api/features.hpp>

#include <algorithm>

namespace otento::api {
namespace {

constexpr ErrorStatus ERROR_STATUSES[] = {
    {payments::INVALID_REQUEST, 400},
    {payments::INVALID_AMOUNT, 400},
    {payments::INVALID_CSV, 400},
    {payments::IDEMPOTENCY_KEY_REQUIRED, 400},
    {payments::INSUFFICIENT_FUNDS, 400},
    {payments::SELF_PAYMENT, 400},
    {payments::AUTHENTICATION_REQUIRED, 403},
    {payments::INVALID_PROVIDER_TOKEN, 403},
    {payments::ACCOUNT_DISABLED, 403},
    {payments::ACCOUNT_NOT_REGISTERED, 403},
    {payments::EMAIL_NOT_VERIFIED, 403},
    {payments::LOGIN_NOT_ALLOWED, 403},
    {payments::AMBIGUOUS_EMAIL, 409},
    {payments::MERGE_NOT_ALLOWED, 409},
    {payments::TOO_MANY_TOKENS, 409},
    {payments::REQUEST_TOO_LARGE, 413},
    {payments::RATE_LIMITED, 429},
    {payments::PERMISSION_DENIED, 403},
    {payments::INSUFFICIENT_SCOPE, 403},
    {payments::INVALID_CSRF_TOKEN, 403},
    {payments::INVALID_CHAT_SIGNATURE, 403},
    {payments::DEMO_LOGIN_DISABLED, 403},
    {payments::SELF_APPROVAL, 403},
    {payments::APPROVAL_LIMIT_EXCEEDED, 403},
    {payments::SIGNING_POLICY_VIOLATION, 403},
    {payments::USER_NOT_FOUND, 404},
    {payments::PAYMENT_NOT_FOUND, 404},
    {payments::TRANSACTION_NOT_FOUND, 404},
    {payments::NOT_ATTESTED_YET, 409},
    {payments::ATTESTATION_NOT_SET_UP, 409},
    {payments::PROPOSAL_NOT_FOUND, 404},
    {payments::PROPOSAL_GROWN, 409},
    {payments::MASTER_KEY_MISMATCH, 503},
    {payments::PAYROLL_NOT_FOUND, 404},
    {payments::PAYROLL_CHANGED, 409},
    {payments::ROUTE_NOT_FOUND, 404},
    {payments::METHOD_NOT_ALLOWED, 405},
    {payments::IDEMPOTENCY_KEY_REUSED, 409},
    {payments::TOKEN_NAME_TAKEN, 409},
    {payments::LAST_ADMINISTRATOR, 409},
    {payments::ACCOUNT_CONFLICT, 409},
    {payments::DATABASE_ERROR, 503},
    {payments::CHAIN_UNAVAILABLE, 503},
    {payments::WALLET_OVERLOADED, 503},
    {payments::SIGNER_UNAVAILABLE, 503},
    {payments::WALLET_NOT_INITIALIZED, 503},
    {payments::INTERNAL_ERROR, 503},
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

net::HttpResponse error_response(const payments::Error& error) {
    jsonrpc::Writer out;
    out.begin_object().key("error").string(error.text).key("code").string(error.code.name);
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
