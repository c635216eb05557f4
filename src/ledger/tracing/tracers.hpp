// The available tracers, under geth's names. To add one, write its file, declare it here and add it
// to the table in tracers.cpp.
#pragma once

#include <ledger/tracing/tracer.hpp>

namespace otento::tracing {

/// Returns the factory for the tracer called `name`; an empty name selects the struct logger.
/// `options` need to stay valid only during this call. Fails with a message if the tracer is
/// unknown or its options are invalid.
[[nodiscard]] Result<Factory, std::string> find_tracer(std::string_view name,
                                                       const Options& options);

using MadeFactory = Result<Factory, jsonrpc::Cause>;

/// Creates the default tracer, which logs every opcode with the stack, the storage and optionally
/// memory and return data.
[[nodiscard]] MadeFactory struct_logger(const Options& options);
/// Creates callTracer, which returns the tree of calls.
[[nodiscard]] MadeFactory call_tracer(const Options& options);
/// Creates flatCallTracer, which returns the calls as a list in the format of Parity and
/// OpenEthereum.
[[nodiscard]] MadeFactory flat_call_tracer(const Options& options);
/// Creates prestateTracer, which returns the prior state of the accounts that a transaction uses,
/// or its changes to them.
[[nodiscard]] MadeFactory prestate_tracer(const Options& options);
/// Creates 4byteTracer, which counts the calls to each function selector.
[[nodiscard]] MadeFactory four_byte_tracer(const Options& options);
[[nodiscard]] MadeFactory noop_tracer(const Options& options);
/// Creates muxTracer, which runs several tracers at once. Its options map each tracer's name to
/// that tracer's options.
[[nodiscard]] MadeFactory mux_tracer(const Options& options);

}  // namespace otento::tracing
