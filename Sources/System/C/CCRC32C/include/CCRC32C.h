#pragma once

#include <stddef.h>
#include <stdint.h>

/// Continues a CRC-32C over more bytes, without the inversions before and after: the form that Ceph keeps.
uint32_t crc32c_extend(uint32_t crc, const void *bytes, size_t count);
