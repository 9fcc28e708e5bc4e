// Debian builds libxxhash for baseline x86-64. Its header implementation, compiled for AVX2, is three times
// as fast. Without optimisation it is much slower than the library, so debug builds call the library.
#if defined(__x86_64__) && defined(__clang__) && defined(__OPTIMIZE__)

#include <immintrin.h>

#define XXH_INLINE_ALL
#define XXH_VECTOR 2 // XXH_AVX2
#pragma clang attribute push(__attribute__((target("avx2"))), apply_to = function)
#include <xxhash.h>

XXH64_hash_t xxh3_avx2(const void *start, size_t count) { return XXH3_64bits(start, count); }
#pragma clang attribute pop

#endif
