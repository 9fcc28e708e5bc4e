#include <xxhash.h>

/// XXH3_64bits, as fast as this processor can.
XXH64_hash_t xxh3_fastest(const void *start, size_t count);
