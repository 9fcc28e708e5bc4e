#pragma once

#include <stddef.h>
#include <stdint.h>

/// Extends a CRC-32C over more bytes. As in Ceph, there is no initial or final inversion.
uint32_t crc32c_extend(uint32_t crc, const void *bytes, size_t count);
