// Functions of Linux that Swift does not see: <stdio.h> declares the first only with _GNU_SOURCE, and <resolv.h> is in no module.
#pragma once

// mallopt, and its settings
#include <malloc.h>

/// `rename` with flags (rename(2)).
int renameat2(int oldFolder, const char *old, int newFolder, const char *new_, unsigned int flags);

/// A query of the system's resolver, below its search domains (resolver(3)).
int res_search(const char *name, int class_, int type, unsigned char *answer, int length);
