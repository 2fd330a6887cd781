/* On a computer with several cores, a new container starts up beside the commands that follow `docker run -d`. On the emulator's one
 * core it would get a third of the time, and a small server would miss a request that it answers at home. */
#define _GNU_SOURCE
#include "head-start.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

#ifndef WEIGHT
#define WEIGHT "/run/containers-cpu.weight" /* a link that drydock-init makes */
#endif

#define USUAL 100
#define RAISED 900
#define SECONDS 2

static void set_weight(int weight) {
    int fd = open(WEIGHT, O_WRONLY | O_TRUNC);
    if (fd < 0) return;
    dprintf(fd, "%d\n", weight);
    close(fd);
}

static int get_weight(void) {
    char text[16] = "";
    int fd = open(WEIGHT, O_RDONLY);
    return fd >= 0 && read(fd, text, sizeof text - 1) > 0 ? atoi(text) : 0;
}

void give_head_start(void) {
    if (access(WEIGHT, W_OK) || fork()) return;
    /* The shim waits until the runtime's output is closed. */
    setsid();
    syscall(SYS_close_range, 0, ~0U, 0);
    /* The last digits tell whether a later container has taken over, which then lowers the weight itself. */
    int own = RAISED + getpid() % 100;
    set_weight(own);
    sleep(SECONDS);
    if (get_weight() == own) set_weight(USUAL);
    _exit(0);
}
