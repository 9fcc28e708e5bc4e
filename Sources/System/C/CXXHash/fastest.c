#include "CXXHash.h"

#if defined(__x86_64__) && defined(__clang__) && defined(__OPTIMIZE__)
XXH64_hash_t xxh3_avx2(const void *start, size_t count);

XXH64_hash_t xxh3_fastest(const void *start, size_t count) {
    return __builtin_cpu_supports("avx2") ? xxh3_avx2(start, count) : XXH3_64bits(start, count);
}
#else
XXH64_hash_t xxh3_fastest(const void *start, size_t count) { return XXH3_64bits(start, count); }
#endif
