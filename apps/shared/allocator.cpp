#include <apps/shared/allocator.hpp>

#ifdef OTENTO_MIMALLOC
#include <mimalloc.h>
#endif

namespace otento::apps {

void configure_allocator() {
#ifdef OTENTO_MIMALLOC
    constexpr long DECOMMIT_DELAY_MS = 100;
    // An environment variable can override this default.
    mi_option_set_default(mi_option_decommit_delay, DECOMMIT_DELAY_MS);
#endif
}

}  // namespace otento::apps
