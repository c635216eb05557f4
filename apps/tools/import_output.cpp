#include <apps/tools/import_output.hpp>

#include <apps/shared/commands.hpp>
#include <apps/tools/failure.hpp>

#include <common/base/logger.hpp>
#include <common/base/printable.hpp>
#include <common/jsonrpc/writer.hpp>
#include <tools/tool_error/error_codes.hpp>

namespace otento::apps {

int finish_import(chain::Chain& chain, const migrate::ImportResult& result,
                  std::optional<ToolError> error, bool json) {
    if (const auto flushed = chain.flush(); !flushed && !error) {
        error = ToolError{.code = tool_error::TOOL_STORAGE_FAILED, .text = flushed.error().detail};
    }
    logger::flush();
    if (json) {
        const auto head = chain.head();
        jsonrpc::Writer out;
        out.begin_object();
        out.key("imported").number((result ? result->progress : result.error().progress).imported);
        out.key("number").number(head->block->header.number);
        out.key("head").data(head->hash);
        out.key("stateRoot").data(head->block->header.state_root);
        if (error) {
            out.key("error").string(printable(error->text));
            out.key("code").string(error->code.name);
        }
        out.end_object();
        print_json(out.view());
    }
    return error ? report_failure(*error) : 0;
}

}  // namespace otento::apps
