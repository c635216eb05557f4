#include <wallet/history/feature.hpp>

#include <wallet/history/handlers.hpp>

namespace otento::history {

api::Feature feature() {
    api::Feature out;
    add_history_routes(out.routes);
    add_export_routes(out.routes);
    add_proof_routes(out.routes);
    return out;
}

}  // namespace otento::history
