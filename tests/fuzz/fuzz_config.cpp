// What an operator or another client may have written: genesis documents, member lists, enodes. A
// genesis that is taken is printed so that it reads the same again.
#include <ledger/config/enode.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/json_input.hpp>
#include <ledger/config/static_nodes.hpp>

namespace {

using namespace otento;

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    const auto nodes = config::parse_static_nodes(std::string(text));
    const auto keys = config::parse_node_keys(std::string(text), "f");
    if (nodes) {
        ASSERT(keys);
        ASSERT(keys->keys.size() == nodes->size());
    }
    static_cast<void>(config::parse_enode(text));
    const auto genesis = config::parse_genesis(text);
    if (genesis) {
        // It is read in parts: together they must be one document. Each part may be nested to the
        // limit.
        const auto fault = config::json_fault(text, {.name = "f"});
        ASSERT(!fault || fault->message.find("nested deeper") != std::string::npos);
        const std::string printed = config::print_genesis(*genesis);
        const auto again = config::parse_genesis(printed);
        ASSERT(again);
        ASSERT(config::print_genesis(*again) == printed);
    }
    return 0;
}
