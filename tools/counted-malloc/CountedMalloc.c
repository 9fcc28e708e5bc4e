// glibc lets a program put its own functions in malloc's place (its manual, "Replacing malloc"): every
// allocation of the program and of its libraries comes through here, is counted, and goes on to glibc's.
// This is C because Swift reserves these names for its own runtime.

#include "CountedMalloc.h"

#include <errno.h>
#include <malloc.h>
#include <stdatomic.h>
#include <stddef.h>

extern void *__libc_malloc(size_t size);
extern void *__libc_calloc(size_t count, size_t size);
extern void *__libc_realloc(void *block, size_t size);
extern void *__libc_memalign(size_t alignment, size_t size);
extern void __libc_free(void *block);

// Two threads may count at once, but one of them only sleeps and looks at the clock: a peak that is off by
// what it takes is as good.
// Blocks from before the mark are freed too, so the sum may fall below zero.
static atomic_ptrdiff_t allocated, most;
// The tests' process has these functions too. It never asks for a count, and all its threads would compete for the counters.
static atomic_bool is_counting;

static size_t size_of(void *block) {
    return atomic_load_explicit(&is_counting, memory_order_relaxed) ? malloc_usable_size(block) : 0;
}

static void *added(void *block) {
    ptrdiff_t size = (ptrdiff_t)size_of(block);
    if (!size) return block;
    ptrdiff_t now = atomic_fetch_add_explicit(&allocated, size, memory_order_relaxed) + size;
    if (now > atomic_load_explicit(&most, memory_order_relaxed))
        atomic_store_explicit(&most, now, memory_order_relaxed);
    return block;
}

static void removed(size_t size) {
    if (size) atomic_fetch_sub_explicit(&allocated, (ptrdiff_t)size, memory_order_relaxed);
}

void counted_malloc_mark(void) {
    allocated = 0;
    most = 0;
    is_counting = 1;
}

size_t counted_malloc_peak(void) { return (size_t)most; }

void *malloc(size_t size) { return added(__libc_malloc(size)); }
void *calloc(size_t count, size_t size) { return added(__libc_calloc(count, size)); }
void *memalign(size_t alignment, size_t size) { return added(__libc_memalign(alignment, size)); }
void *aligned_alloc(size_t alignment, size_t size) { return added(__libc_memalign(alignment, size)); }

int posix_memalign(void **place, size_t alignment, size_t size) {
    void *block = added(__libc_memalign(alignment, size));
    if (!block) return ENOMEM;
    *place = block;
    return 0;
}

void *realloc(void *block, size_t size) {
    size_t old = size_of(block);
    void *new = __libc_realloc(block, size);
    // Nothing came of it, and the old block stays, unless it was to be freed.
    if (!new && size) return new;
    if (new == block) removed(old);
    added(new);
    // While the bytes were copied there were both.
    if (new != block) removed(old);
    return new;
}

void free(void *block) {
    removed(size_of(block));
    __libc_free(block);
}
