// Replaces malloc, as described under "Replacing malloc" in glibc's manual. Every allocation of the program and its
// libraries is counted and then passed to glibc.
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

// The peak is not updated atomically. That is acceptable, because the only other thread is the watchdog, which
// allocates almost nothing.
// `allocated` can be negative, because blocks from before the mark are freed too.
static atomic_ptrdiff_t allocated, peak;
// Counting is off until the first mark. The test runner also links this file, and its threads would contend for the counters.
static atomic_bool is_counting;

static size_t size_of(void *block) {
    return atomic_load_explicit(&is_counting, memory_order_relaxed) ? malloc_usable_size(block) : 0;
}

static void *added(void *block) {
    ptrdiff_t size = (ptrdiff_t)size_of(block);
    if (!size) return block;
    ptrdiff_t now = atomic_fetch_add_explicit(&allocated, size, memory_order_relaxed) + size;
    if (now > atomic_load_explicit(&peak, memory_order_relaxed))
        atomic_store_explicit(&peak, now, memory_order_relaxed);
    return block;
}

static void removed(size_t size) {
    if (size) atomic_fetch_sub_explicit(&allocated, (ptrdiff_t)size, memory_order_relaxed);
}

void counted_malloc_mark(void) {
    allocated = 0;
    peak = 0;
    is_counting = 1;
}

size_t counted_malloc_peak(void) { return (size_t)peak; }

void *malloc(size_t size) { return added(__libc_malloc(size)); }
void *calloc(size_t count, size_t size) { return added(__libc_calloc(count, size)); }
void *memalign(size_t alignment, size_t size) { return added(__libc_memalign(alignment, size)); }
void *aligned_alloc(size_t alignment, size_t size) { return added(__libc_memalign(alignment, size)); }

int posix_memalign(void **result, size_t alignment, size_t size) {
    void *block = added(__libc_memalign(alignment, size));
    if (!block) return ENOMEM;
    *result = block;
    return 0;
}

void *realloc(void *block, size_t size) {
    size_t old = size_of(block);
    void *new = __libc_realloc(block, size);
    // realloc failed, so the old block is still allocated.
    if (!new && size) return new;
    if (new == block) removed(old);
    added(new);
    // Both blocks existed during the copy, so both count towards the peak.
    if (new != block) removed(old);
    return new;
}

void free(void *block) {
    removed(size_of(block));
    __libc_free(block);
}
