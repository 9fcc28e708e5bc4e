#include "CCRC32C.h"

#include <string.h>

// CRC-32C using CPU instructions. Ceph uses ISA-L for this, but Debian ships ISA-L only as a shared library,
// and the released programs are statically linked.

/// Slicing-by-8 tables: one row for each byte of a word, so that eight bytes are processed per step.
static uint32_t table[8][256];

__attribute__((constructor)) static void fill_table(void) {
    const uint32_t polynomial = 0x82f63b78;
    for (uint32_t byte = 0; byte < 256; byte++) {
        uint32_t crc = byte;
        for (int bit = 0; bit < 8; bit++) crc = crc >> 1 ^ (crc & 1 ? polynomial : 0);
        table[0][byte] = crc;
    }
    for (int row = 1; row < 8; row++) {
        for (int byte = 0; byte < 256; byte++) {
            uint32_t before = table[row - 1][byte];
            table[row][byte] = before >> 8 ^ table[0][before & 0xff];
        }
    }
}

static uint32_t extend_by_table(uint32_t crc, const uint8_t *bytes, size_t count) {
    for (; count >= 8; bytes += 8, count -= 8) {
        uint32_t low = crc ^ ((uint32_t)bytes[0] | (uint32_t)bytes[1] << 8 | (uint32_t)bytes[2] << 16
                              | (uint32_t)bytes[3] << 24);
        crc = table[7][low & 0xff] ^ table[6][low >> 8 & 0xff] ^ table[5][low >> 16 & 0xff] ^ table[4][low >> 24]
            ^ table[3][bytes[4]] ^ table[2][bytes[5]] ^ table[1][bytes[6]] ^ table[0][bytes[7]];
    }
    for (; count > 0; bytes++, count--) crc = crc >> 8 ^ table[0][(crc ^ *bytes) & 0xff];
    return crc;
}

#if defined(__x86_64__)

#include <immintrin.h>

static inline uint64_t word_at(const uint8_t *bytes) {
    uint64_t word;
    memcpy(&word, bytes, 8);
    return word;
}

/// Processes eight bytes per instruction. Each step depends on the previous one, which limits throughput.
__attribute__((target("sse4.2"))) static uint32_t extend_by_word(uint32_t crc, const uint8_t *bytes, size_t count) {
    uint64_t value = crc;
    for (; count >= 8; bytes += 8, count -= 8) value = _mm_crc32_u64(value, word_at(bytes));
    for (; count > 0; bytes++, count--) value = _mm_crc32_u8((uint32_t)value, *bytes);
    return (uint32_t)value;
}

#define STREAMS __attribute__((target("sse4.2,pclmul")))

/// Advances a remainder by n bytes, given the factor x^(8n - 33) modulo the polynomial.
STREAMS static inline uint64_t advance(uint64_t crc, uint32_t factor) {
    __m128i product = _mm_clmulepi64_si128(_mm_cvtsi64_si128((int64_t)crc), _mm_cvtsi32_si128((int)factor), 0x00);
    return _mm_crc32_u64(0, (uint64_t)_mm_cvtsi128_si64(product));
}

/// Processes three parts of the input at once, because a CPU can start a CRC instruction in each of the three cycles that one takes.
STREAMS static uint32_t extend_by_streams(uint32_t crc, const uint8_t *bytes, size_t count) {
    enum { part = 512 };
    const uint32_t by_one_part = 0xdd7e3b0c, by_two_parts = 0x170076fa;
    for (; count >= 3 * part; bytes += 3 * part, count -= 3 * part) {
        uint64_t first = crc, second = 0, third = 0;
        for (size_t offset = 0; offset < part; offset += 8) {
            first = _mm_crc32_u64(first, word_at(bytes + offset));
            second = _mm_crc32_u64(second, word_at(bytes + part + offset));
            third = _mm_crc32_u64(third, word_at(bytes + 2 * part + offset));
        }
        crc = (uint32_t)(advance(first, by_two_parts) ^ advance(second, by_one_part) ^ third);
    }
    return extend_by_word(crc, bytes, count);
}

#define FOLDING __attribute__((target("avx2,sse4.2,pclmul,vpclmulqdq")))

/// Advances the remainders in a register by the number of bytes that `factors` was computed for.
FOLDING static inline __m256i fold(__m256i value, __m256i factors) {
    return _mm256_xor_si256(
        _mm256_clmulepi64_epi128(value, factors, 0x00), _mm256_clmulepi64_epi128(value, factors, 0x11));
}

FOLDING static inline __m256i load(const uint8_t *bytes) { return _mm256_loadu_si256((const __m256i *)bytes); }

/// Keeps eight remainders in parallel, processing 128 bytes per step, and combines them at the end.
FOLDING static uint32_t extend_by_folding(uint32_t crc, const uint8_t *bytes, size_t count) {
    // Powers of x modulo the polynomial: x^(8n + 31) and x^(8n - 33) advance a remainder by n bytes.
    const __m256i by128 = _mm256_set_epi64x(0xd3b6092, 0x6992cea2, 0xd3b6092, 0x6992cea2);
    const __m256i by32 = _mm256_set_epi64x(0xba4fc28e, 0x3da6d0cb, 0xba4fc28e, 0x3da6d0cb);
    const __m128i by16 = _mm_set_epi64x(0x493c7d27, 0xf20c0dfe);
    __m256i first = _mm256_xor_si256(load(bytes), _mm256_zextsi128_si256(_mm_cvtsi32_si128((int)crc)));
    __m256i second = load(bytes + 32), third = load(bytes + 64), fourth = load(bytes + 96);
    for (bytes += 128, count -= 128; count >= 128; bytes += 128, count -= 128) {
        first = _mm256_xor_si256(fold(first, by128), load(bytes));
        second = _mm256_xor_si256(fold(second, by128), load(bytes + 32));
        third = _mm256_xor_si256(fold(third, by128), load(bytes + 64));
        fourth = _mm256_xor_si256(fold(fourth, by128), load(bytes + 96));
    }
    first = _mm256_xor_si256(fold(first, by32), second);
    first = _mm256_xor_si256(fold(first, by32), third);
    first = _mm256_xor_si256(fold(first, by32), fourth);
    __m128i low = _mm256_castsi256_si128(first);
    low = _mm_xor_si128(_mm_clmulepi64_si128(low, by16, 0x00), _mm_clmulepi64_si128(low, by16, 0x11));
    low = _mm_xor_si128(low, _mm256_extracti128_si256(first, 1));
    uint64_t value = _mm_crc32_u64(0, (uint64_t)_mm_extract_epi64(low, 0));
    value = _mm_crc32_u64(value, (uint64_t)_mm_extract_epi64(low, 1));
    return extend_by_word((uint32_t)value, bytes, count);
}

uint32_t crc32c_extend(uint32_t crc, const void *bytes, size_t count) {
    if (!__builtin_cpu_supports("sse4.2")) return extend_by_table(crc, bytes, count);
    if (count < 256 || !__builtin_cpu_supports("pclmul")) return extend_by_word(crc, bytes, count);
    if (!__builtin_cpu_supports("vpclmulqdq")) return extend_by_streams(crc, bytes, count);
    return extend_by_folding(crc, bytes, count);
}

#else

uint32_t crc32c_extend(uint32_t crc, const void *bytes, size_t count) { return extend_by_table(crc, bytes, count); }

#endif

/// Overrides `leveldb::crc32c::Extend`. Debian builds LevelDB without CRC instructions, which makes checksums
/// half the cost of writing a large osdmap. The linker finds this definition first. RocksDB's equivalent
/// cannot be overridden, because it shares an object file with other functions.
uint32_t leveldb_crc32c_extend(uint32_t crc, const char *bytes, size_t count) __asm__("_ZN7leveldb6crc32c6ExtendEjPKcm");

uint32_t leveldb_crc32c_extend(uint32_t crc, const char *bytes, size_t count) { return ~crc32c_extend(~crc, bytes, count); }
