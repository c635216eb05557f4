// Tunes the memory allocator for programs that execute blocks.
#pragma once

namespace otento::apps {

/// Makes mimalloc keep freed memory for 100 ms, about two block intervals, because the next block
/// needs it again. With the default of 25 ms, page faults took a fifth of a block's processing time
/// apart from signatures. With one second, a node under load would hold 12 MB more.
void configure_allocator();

}  // namespace otento::apps
