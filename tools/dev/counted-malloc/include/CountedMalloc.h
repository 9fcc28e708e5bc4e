#ifndef COUNTED_MALLOC_H
#define COUNTED_MALLOC_H

#include <stddef.h>

/// Resets the peak and starts counting.
void counted_malloc_mark(void);

/// Returns the largest increase in allocated bytes since the last mark.
size_t counted_malloc_peak(void);

#endif
