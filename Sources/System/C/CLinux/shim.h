// Linux functions that Swift does not import: <stdio.h> declares renameat2 only with _GNU_SOURCE, and
// <resolv.h> is not part of any module.
#pragma once

// mallopt, and its settings
#include <malloc.h>

/// `rename` with flags (rename(2)).
int renameat2(int oldFolder, const char *old, int newFolder, const char *new_, unsigned int flags);

/// Queries the system's DNS resolver, using its search domains (resolver(3)).
int res_search(const char *name, int class_, int type, unsigned char *answer, int length);

// getauxval
#include <sys/auxv.h>

/// Replaces one line of `nsswitch.conf` for this process.
int __nss_configure_lookup(const char *database, const char *sources);

// setfsuid and setfsgid
#include <sys/fsuid.h>
#include <linux/capability.h>

/// glibc has these system calls, but no header for them (capget(2)).
int capget(cap_user_header_t header, cap_user_data_t data);
int capset(cap_user_header_t header, const struct __user_cap_data_struct *data);

// statfs, getxattr, and the extents of a file
#include <linux/fiemap.h>
#include <sys/vfs.h>
#include <sys/xattr.h>
