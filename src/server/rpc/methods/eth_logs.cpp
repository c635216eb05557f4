// eth_getLogs: headers' blooms pick the blocks, receipts decide.
#include <server/rpc/events/log_filter.hpp>

namespace otento::rpc {
namespace {

Result<void, Error> eth_get_logs(Context& context, const Params& params, Writer& /*out*/) {
    TRY(const auto filter, params.required(0, eth_json::decode_log_filter));
    TRY_VOID(check_terms(filter, context.options.log_terms_max));
    TRY(const auto range, range_of(context, filter));
    return stream_logs(context, filter, range);
}

}  // namespace

void add_log_methods(std::vector<Method>& out) {
    out.push_back(
        {.name = "eth_getLogs",
         .reads = Reads::chain,
         .signature = "filter -> logs",
         .summary =
             "Returns the logs that match the given addresses and topics in a range of blocks.",
         .sync = eth_get_logs,
         .slow = true});
}

}  // namespace otento::rpc
