/* containerd's shim can miss an OOM kill: it watches memory.events only once the container has started, and stops as soon as it finds the
 * cgroup empty. The container then looks as if someone had stopped it. With one core, that happens often.
 * https://github.com/containerd/containerd/issues/8893. This can go when the shim has that project's pull request 12714. */
#define _GNU_SOURCE
#include "oom-report.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#ifndef CGROUPS
#define CGROUPS "/sys/fs/cgroup"
#endif
#ifndef CONTAINERS
#define CONTAINERS "/var/lib/docker/containers"
#endif
#ifndef CONTAINERD
#define CONTAINERD "/usr/bin/containerd"
#endif

#define EVENT_TYPE "containerd.events.TaskOOM"
#define LONGEST_ID 125 /* so that each length in the event fits one byte; the engine's ids have 64 characters */

/* What follows `key` near the start of the file, until the next call; 0 when either is missing. */
static const char *value_in(const char *root, const char *folder, const char *name, const char *key) {
    static char text[1024];
    char path[4096];
    if (!folder || snprintf(path, sizeof path, "%s/%s/%s", root, folder, name) >= (int)sizeof path) return 0;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) return 0;
    ssize_t length = read(fd, text, sizeof text - 1);
    close(fd);
    text[length > 0 ? length : 0] = 0;
    const char *found = strstr(text, key);
    return found ? found + strlen(key) : 0;
}

/* It waits, so that the event is in the engine's queue before the exit is known to clients. */
static void publish(const char *address, const char *namespace, const char *id) {
    int ends[2], length = strlen(id);
    if (length > LONGEST_ID || pipe2(ends, O_CLOEXEC) < 0) return;
    /* Any { type_url = 1, value = 2: TaskOOM { container_id = 1 } } */
    dprintf(ends[1], "\x0a%c%s\x12%c\x0a%c%s", (int)strlen(EVENT_TYPE), EVENT_TYPE, length + 2, length, id);
    close(ends[1]);
    pid_t child = fork();
    if (!child) {
        dup2(ends[0], 0);
        execl(CONTAINERD, CONTAINERD, "--address", address, "publish", "--namespace", namespace, "--topic", "/tasks/oom", (char *)0);
        _exit(127);
    }
    close(ends[0]);
    if (child > 0) waitpid(child, 0, 0);
}

int has_memory_limit(const char *cgroup) {
    const char *limit = value_in(CGROUPS, cgroup, "memory.max", "");
    return limit && strncmp(limit, "max", 3);
}

void report_missed_oom_kill(const char *id, const char *cgroup) {
    const char *address = getenv("GRPC_ADDRESS"), *namespace = getenv("NAMESPACE"); /* from the shim; BuildKit has none */
    if (!address || !namespace) return;
    const char *kills = value_in(CGROUPS, cgroup, "memory.events", "\noom_kill ");
    if (!kills || !atoi(kills)) return;
    const char *known = value_in(CONTAINERS, id, "config.v2.json", "\"OOMKilled\":");
    if (!known || strncmp(known, "true", 4)) publish(address, namespace, id);
}
