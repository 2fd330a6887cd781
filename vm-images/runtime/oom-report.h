/* `cgroup` is a path below the root of the cgroup file system, or 0 when it is unknown. */
int has_memory_limit(const char *cgroup);

/* Call before the container's cgroup is deleted. Tells the engine of an OOM kill there, unless it knows of one. */
void report_missed_oom_kill(const char *id, const char *cgroup);
