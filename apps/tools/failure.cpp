#include <apps/tools/failure.hpp>

#include <apps/shared/commands.hpp>

#include <common/base/printable.hpp>
#include <common/jsonrpc/writer.hpp>

namespace otento::apps {

int report_failure(const ToolError& error, bool json) {
    if (json) {
        jsonrpc::Writer out;
        out.begin_object();
        out.key("error").string(printable(error.text));
        out.key("code").string(error.code.name);
        out.end_object();
        print_json(out.view());
    }
    return fail(text_with_code(error));
}

}  // namespace otento::apps
