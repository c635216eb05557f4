// Feeds arbitrary bytes to the wallet's parsers: amounts, contract data, token claims,
// URL queries, cookies and signer requests.
#include <wallet/api/login.hpp>
#include <wallet/coin/coin.hpp>
#include <wallet/custody/signer_socket.hpp>
#include <wallet/identity/provider.hpp>
#include <wallet/money/amount.hpp>

namespace {

/// A fake signer that returns the owner's ID as both the stored key and the signed transaction.
class EchoSigner final : public otento::custody::Signer {
  public:
    otento::Result<otento::custody::NewKey, std::string> make_key(
        const std::string& owner) override {
        return otento::custody::NewKey{.stored_key = owner, .address = {}};
    }
    otento::Result<otento::Bytes, otento::custody::SignError> sign(
        const otento::custody::SignRequest& request) override {
        return otento::to_bytes(otento::bytes_of(request.owner));
    }
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const std::string text(reinterpret_cast<const char*>(data), size);
    if (const auto amount = money::parse_amount(text, 2)) {
        ASSERT(*money::parse_amount(money::format_amount(*amount, 2), 2) == *amount);
    }
    const Bytes bytes = to_bytes(bytes_of(text));
    static_cast<void>(coin::describe_revert(bytes, 2));
    const std::vector<Hash> topics(
        4, coin::topic_of("Bonus(address,address,bytes32,uint256,bytes32)"));
    static_cast<void>(coin::read_event(topics, bytes));
    static_cast<void>(identity::read_identity_claims(text, "groups"));
    ASSERT(api::query_value("/?a=" + identity::url_encode(text), "a") == text);
    static_cast<void>(api::query_value(text, "a"));
    static_cast<void>(api::cookie_value(text, "otento_session"));
    EchoSigner signer;
    ASSERT(custody::handle_signer_message(signer, text).starts_with("{\"jsonrpc\":\"2.0\""));
    return 0;
}
