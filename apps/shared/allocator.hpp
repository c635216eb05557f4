// How programs that make blocks use memory.
#pragma once

namespace otento::apps {

/// Memory freed after a block is needed again for the next one. Giving it back to the system after
/// the allocator's own 25 ms and faulting it in again cost a fifth of what a block takes besides
/// signatures; it goes back after the time of two blocks instead. After a second, a node under
/// load would hold 12 MB more.
void configure_allocator();

}  // namespace otento::apps
