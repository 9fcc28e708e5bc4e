#include <xxhash.h>

/// Computes XXH3_64bits with the fastest implementation that this CPU supports.
XXH64_hash_t xxh3_fastest(const void *start, size_t count);
