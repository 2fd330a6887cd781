// Gives Linux the flags O_SHLOCK and O_EXLOCK of macOS, with which open() also takes a flock(). For LD_PRELOAD.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <sys/file.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { SHARED = 0x10, EXCLUSIVE = 0x20 };

int open64(const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    int mode = flags & O_CREAT ? va_arg(rest, int) : 0;
    va_end(rest);
    int file = syscall(SYS_openat, AT_FDCWD, path, flags & ~(SHARED | EXCLUSIVE), mode);
    if (file < 0 || !(flags & (SHARED | EXCLUSIVE))) return file;
    if (flock(file, (flags & SHARED ? LOCK_SH : LOCK_EX) | (flags & O_NONBLOCK ? LOCK_NB : 0)) == 0) return file;
    close(file);
    errno = EAGAIN;
    return -1;
}
