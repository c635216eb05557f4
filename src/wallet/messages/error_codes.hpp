// The wallet's stable error codes, which API error responses carry in the field `code`. Each code
// also needs an HTTP status in api/errors.cpp.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::inline messages {

inline constexpr ErrorCode INVALID_REQUEST{
    "INVALID_REQUEST", "The request body or a field is missing, unknown or malformed.",
    "Correct the field that the message names; /openapi.json lists the fields of each route."};
inline constexpr ErrorCode INVALID_AMOUNT{
    "INVALID_AMOUNT",
    "The amount is missing, zero, negative, ambiguous or has too many decimal places.",
    "Send a positive decimal number with a decimal point, such as 1234.50."};
inline constexpr ErrorCode INVALID_CSV{
    "INVALID_CSV",
    "The uploaded CSV file or workbook cannot be read, is ambiguous, lacks a column or has an "
    "invalid row. No row was applied.",
    "Correct the line that the message names and upload the file again."};
inline constexpr ErrorCode IDEMPOTENCY_KEY_REQUIRED{
    "IDEMPOTENCY_KEY_REQUIRED", "The Idempotency-Key header is missing or longer than 100 bytes.",
    "Send a unique key with each payment, and the same key with each retry."};
inline constexpr ErrorCode INSUFFICIENT_FUNDS{
    "INSUFFICIENT_FUNDS", "The amount exceeds the payer's balance minus their pending transfers.",
    "Pay a smaller amount or wait for incoming coins."};
inline constexpr ErrorCode ALLOWANCE_EXCEEDED{
    "ALLOWANCE_EXCEEDED",
    "The bonuses together exceed the giver's allowance minus their pending bonuses. None was "
    "given.",
    "Give a smaller amount, choose fewer recipients, or wait until the allowance renews."};
inline constexpr ErrorCode SELF_PAYMENT{"SELF_PAYMENT",
                                        "The recipient of a payment or bonus is the sender.",
                                        "Choose another recipient."};
inline constexpr ErrorCode AUTHENTICATION_REQUIRED{
    "AUTHENTICATION_REQUIRED", "The request has no valid session cookie or API token.",
    "Log in, or send a valid token in the Authorization header."};
inline constexpr ErrorCode INVALID_PROVIDER_TOKEN{
    "INVALID_PROVIDER_TOKEN", "The bearer token from the identity provider could not be verified.",
    "Get a new token from the identity provider for the wallet's OAuth client ID."};
inline constexpr ErrorCode ACCOUNT_DISABLED{"ACCOUNT_DISABLED",
                                            "The account of the token holder is disabled.",
                                            "Ask an administrator to enable the account."};
inline constexpr ErrorCode ACCOUNT_NOT_REGISTERED{
    "ACCOUNT_NOT_REGISTERED",
    "The token belongs to a user who has no account, and has no name or email address with which "
    "to create one.",
    "Log in once on the wallet's web page, or send an OpenID Connect ID token instead of an access "
    "token."};
inline constexpr ErrorCode EMAIL_NOT_VERIFIED{
    "EMAIL_NOT_VERIFIED",
    "An imported account has the user's email address, but the identity provider does not say "
    "whether the address is verified.",
    "If users cannot choose their own address at the provider, set --trust-provider-emails."};
inline constexpr ErrorCode LOGIN_NOT_ALLOWED{
    "LOGIN_NOT_ALLOWED",
    "The wallet's settings exclude the user, or the account waits for an administrator.",
    "Log in with the company account, or ask an administrator to import or approve it."};
inline constexpr ErrorCode AMBIGUOUS_EMAIL{"AMBIGUOUS_EMAIL",
                                           "Several active users have the email address.",
                                           "Merge or disable the duplicate accounts."};
inline constexpr ErrorCode MERGE_NOT_ALLOWED{
    "MERGE_NOT_ALLOWED",
    "The duplicate is an administrator or was merged into another account, or the account to keep "
    "is disabled.",
    "Demote the duplicate, enable the account to keep, or merge in the other direction."};
inline constexpr ErrorCode TOO_MANY_TOKENS{"TOO_MANY_TOKENS",
                                           "The user already has 100 API tokens.",
                                           "Revoke a token that is no longer used."};
inline constexpr ErrorCode REQUEST_TOO_LARGE{
    "REQUEST_TOO_LARGE", "The request body is larger than the route allows.",
    "Send at most 64 KiB. Only the routes below /api/admin/ accept more."};
inline constexpr ErrorCode RATE_LIMITED{
    "RATE_LIMITED", "The user has exceeded --rate-limit, or too many requests are waiting.",
    "Retry after the number of seconds in the Retry-After header."};
inline constexpr ErrorCode PERMISSION_DENIED{"PERMISSION_DENIED",
                                             "The user's role does not allow the operation.",
                                             "Ask an administrator for the auditor or admin role."};
inline constexpr ErrorCode INSUFFICIENT_SCOPE{
    "INSUFFICIENT_SCOPE",
    "The API token lacks the required scope, or the route does not accept API tokens.",
    "Create a token with the scope that the message names, or use a browser session."};
inline constexpr ErrorCode INVALID_CSRF_TOKEN{
    "INVALID_CSRF_TOKEN", "The Otento-Csrf header is missing or belongs to another session.",
    "Set the Otento-Csrf header to the value of the csrf field from /api/me."};
inline constexpr ErrorCode INVALID_CHAT_SIGNATURE{
    "INVALID_CHAT_SIGNATURE",
    "The signature of a chat command is wrong, or its timestamp is off by five minutes or more.",
    "Check that --chat-secret holds the chat service's signing secret, and check the clock."};
inline constexpr ErrorCode DEMO_LOGIN_DISABLED{
    "DEMO_LOGIN_DISABLED", "The demo login was used on a wallet that runs without --demo.",
    "Log in through the identity provider at /login."};
inline constexpr ErrorCode SELF_APPROVAL{"SELF_APPROVAL",
                                         "An administrator tried to approve their own proposal.",
                                         "Ask another administrator to approve the proposal."};
inline constexpr ErrorCode APPROVAL_LIMIT_EXCEEDED{
    "APPROVAL_LIMIT_EXCEEDED",
    "Only earlier releases return this code, for a payroll above the approval limit.",
    "Upgrade otento-wallet, which turns such a payroll into a proposal."};
inline constexpr ErrorCode SIGNING_POLICY_VIOLATION{
    "SIGNING_POLICY_VIOLATION",
    "The signer rejected the transaction, usually because a daily limit would be exceeded.",
    "Retry after midnight UTC, or ask the operator to raise the daily limits."};
inline constexpr ErrorCode USER_NOT_FOUND{"USER_NOT_FOUND",
                                          "No user has this ID, or the account is disabled.",
                                          "Look up the user's ID with /api/users."};
inline constexpr ErrorCode PAYMENT_NOT_FOUND{
    "PAYMENT_NOT_FOUND", "No payment with this ID was sent or received by the caller.",
    "Use the ID from the response that created the payment."};
inline constexpr ErrorCode TRANSACTION_NOT_FOUND{
    "TRANSACTION_NOT_FOUND", "No payment that the caller may see has this transaction hash.",
    "Use the field 'transaction' of an entry from /api/history or /api/feed."};
inline constexpr ErrorCode NOT_ATTESTED_YET{
    "NOT_ATTESTED_YET", "The payment's block is newer than the ledger's newest signed checkpoint.",
    "Retry in a minute. If the error persists, the operator must check the checkpoint publisher."};
inline constexpr ErrorCode ATTESTATION_NOT_SET_UP{
    "ATTESTATION_NOT_SET_UP", "The node has no signed checkpoint, so it cannot make proofs.",
    "Run otento archive --attest, and include otento in the node's --http.api."};
inline constexpr ErrorCode PROPOSAL_NOT_FOUND{
    "PROPOSAL_NOT_FOUND", "The proposal does not exist, or was already approved or withdrawn.",
    "List the open proposals with /api/admin/proposals."};
inline constexpr ErrorCode PROPOSAL_GROWN{
    "PROPOSAL_GROWN", "The proposal would now create or remove more coins than it shows.",
    "Withdraw the proposal, and make it again."};
inline constexpr ErrorCode MASTER_KEY_MISMATCH{
    "MASTER_KEY_MISMATCH", "The instance has another master key than the wallet's database.",
    "Copy master.key from the instance that initialized the wallet."};
inline constexpr ErrorCode PAYROLL_NOT_FOUND{"PAYROLL_NOT_FOUND", "No payroll batch has this name.",
                                             "List the batches with /api/admin/payrolls."};
inline constexpr ErrorCode PAYROLL_CHANGED{
    "PAYROLL_CHANGED", "The payroll batch has changed since it was previewed or proposed.",
    "Check the batch's current preview, and confirm it again."};
inline constexpr ErrorCode ROUTE_NOT_FOUND{"ROUTE_NOT_FOUND",
                                           "The wallet has no route or page at this path.",
                                           "See /openapi.json for the available routes."};
inline constexpr ErrorCode METHOD_NOT_ALLOWED{
    "METHOD_NOT_ALLOWED", "The route exists but does not accept this HTTP method.",
    "See /openapi.json for the methods of each route."};
inline constexpr ErrorCode IDEMPOTENCY_KEY_REUSED{
    "IDEMPOTENCY_KEY_REUSED", "The Idempotency-Key was already used for a different request.",
    "Use a new Idempotency-Key for each new request."};
inline constexpr ErrorCode TOKEN_NAME_TAKEN{
    "TOKEN_NAME_TAKEN", "The user already has an API token with this name.",
    "Choose another name for the API token, or revoke the token that has this name."};
inline constexpr ErrorCode LAST_ADMINISTRATOR{
    "LAST_ADMINISTRATOR", "The change would leave the wallet without an active administrator.",
    "Make another user an administrator first."};
inline constexpr ErrorCode ACCOUNT_CONFLICT{
    "ACCOUNT_CONFLICT",
    "An account could not be created because its key or ID belongs to another account.",
    "Retry creating the account. If 'otento-wallet init' reports this error, check that "
    "--treasury-key names a key that no other account uses."};
inline constexpr ErrorCode DATABASE_ERROR{
    "DATABASE_ERROR", "The wallet's database is unreachable or rejected a statement.",
    "Retry with the same Idempotency-Key. If the error persists, check the database."};
inline constexpr ErrorCode CHAIN_UNAVAILABLE{
    "CHAIN_UNAVAILABLE",
    "The wallet cannot read the coin contract from the blockchain nodes, or has not read the "
    "contract's events yet.",
    "Retry with the same Idempotency-Key. If the error persists, check --nodes and the nodes."};
inline constexpr ErrorCode WALLET_OVERLOADED{
    "WALLET_OVERLOADED",
    "The wallet or the user has too many payments in progress. Nothing was stored.",
    "Retry with the same Idempotency-Key after the time in the Retry-After header."};
inline constexpr ErrorCode SIGNER_UNAVAILABLE{
    "SIGNER_UNAVAILABLE", "The signer process or its key device could not create a key or sign.",
    "Retry with the same Idempotency-Key. If the error persists, check the signer and its keys."};
inline constexpr ErrorCode WALLET_NOT_INITIALIZED{
    "WALLET_NOT_INITIALIZED", "The wallet's database has no coin or no treasury account.",
    "Run 'otento-wallet init'."};
inline constexpr ErrorCode INTERNAL_ERROR{
    "INTERNAL_ERROR", "A record that the wallet needs is missing from its database.",
    "Retry with the same Idempotency-Key. If the error persists, check the database for lost "
    "rows."};

}  // namespace otento::inline messages
