// All tracers by name, as geth calls them. To add one: its file, a line here and one in the table
// of tracers.cpp.
#pragma once

#include <ledger/tracing/tracer.hpp>

namespace otento::tracing {

/// @param name     Empty: the struct logger, whose options stand beside the name.
/// @param options  Point into their document, which may go after this call.
/// @return  Why there is no such tracer, or what is wrong with its options.
[[nodiscard]] Result<Factory, std::string> find_tracer(std::string_view name,
                                                       const Options& options);

using MadeFactory = Result<Factory, jsonrpc::Cause>;

/// Every opcode with stack, storage and, on request, memory and return data.
[[nodiscard]] MadeFactory struct_logger(const Options& options);
/// The tree of calls.
[[nodiscard]] MadeFactory call_tracer(const Options& options);
/// The same as a list, in the format of Parity and OpenEthereum.
[[nodiscard]] MadeFactory flat_call_tracer(const Options& options);
/// The accounts that the transaction needs, as they were; or what it changes in them.
[[nodiscard]] MadeFactory prestate_tracer(const Options& options);
/// How often which function selector was called.
[[nodiscard]] MadeFactory four_byte_tracer(const Options& options);
[[nodiscard]] MadeFactory noop_tracer(const Options& options);
/// Several at once: its options are their names with their options.
[[nodiscard]] MadeFactory mux_tracer(const Options& options);

}  // namespace otento::tracing
