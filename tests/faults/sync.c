// An LD_PRELOAD library that makes a node's syncs slow or failing. The file named by SYNC_FILE holds a delay in
// milliseconds, or "fail" for an I/O error.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int fails_after_a_while(void) {
    const char *path = getenv("SYNC_FILE");
    const int file = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    char text[16] = "0";
    if (file >= 0) {
        const ssize_t length = read(file, text, sizeof text - 1);
        text[length > 0 ? length : 0] = 0;
        close(file);
    }
    if (strncmp(text, "fail", 4) == 0) {
        errno = EIO;
        return 1;
    }
    usleep(1000 * (useconds_t)atoi(text));
    return 0;
}

int fdatasync(int file) {
    int (*const original)(int) = (int (*)(int))dlsym(RTLD_NEXT, "fdatasync");
    return fails_after_a_while() ? -1 : original(file);
}

int fsync(int file) {
    int (*const original)(int) = (int (*)(int))dlsym(RTLD_NEXT, "fsync");
    return fails_after_a_while() ? -1 : original(file);
}
