// A library that the build preloads into the compiler, so that the compiler's heap gets huge pages.
// GCC allocates its heap with mmap(), which glibc's tunable for huge pages does not cover.
#define _GNU_SOURCE
#include <stddef.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { HUGE_PAGE_BYTES = 2 << 20 };

void* mmap(void* address, size_t bytes, int protection, int flags, int file, off_t offset) {
    void* const memory = (void*)syscall(SYS_mmap, address, bytes, protection, flags, file, offset);
    if (memory != MAP_FAILED && (flags & MAP_ANONYMOUS) != 0 && bytes >= HUGE_PAGE_BYTES) {
        madvise(memory, bytes, MADV_HUGEPAGE);
    }
    return memory;
}

__typeof__(mmap) mmap64 __attribute__((alias("mmap")));
