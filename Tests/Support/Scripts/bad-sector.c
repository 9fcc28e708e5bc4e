// A library for LD_PRELOAD that makes reads of one sector fail with EIO, as a failing disk does.
//
// The file that BAD_SECTOR names has three numbers: the device, the inode and the offset. Without that file, every read works.
#define _GNU_SOURCE
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static bool fails(int descriptor, off_t start, size_t count) {
    FILE *file = fopen(getenv("BAD_SECTOR"), "re");
    if (!file) return false;
    unsigned long device, inode;
    long offset;
    bool isRead = fscanf(file, "%lu %lu %ld", &device, &inode, &offset) == 3;
    fclose(file);
    struct stat status;
    if (!isRead || fstat(descriptor, &status) != 0 || status.st_dev != device || status.st_ino != inode) return false;
    errno = EIO;
    return start <= offset && (size_t)(offset - start) < count;
}

ssize_t pread(int descriptor, void *buffer, size_t count, off_t start) {
    return fails(descriptor, start, count) ? -1 : syscall(SYS_pread64, descriptor, buffer, count, start);
}

ssize_t pread64(int descriptor, void *buffer, size_t count, off_t start) { return pread(descriptor, buffer, count, start); }

ssize_t sendfile(int target, int source, off_t *start, size_t count) {
    if (fails(source, start ? *start : lseek(source, 0, SEEK_CUR), count)) return -1;
    return syscall(SYS_sendfile, target, source, start, count);
}
