/* The first process of a Pod: it holds the namespaces open. Without a C library, so system calls go by number. */
enum { SIGACTION = 13, PAUSE = 34, EXIT = 60 };
enum { SIGINT = 2, SIGTERM = 15, SIGCHLD = 17, SIG_IGN = 1, SA_RESTORER = 0x4000000 };

static void call(long number, long first, const void *second) {
    register long mask_bytes __asm__("r10") = 8;
    __asm__ volatile("syscall" : "+a"(number) : "D"(first), "S"(second), "d"(0L), "r"(mask_bytes) : "rcx", "r11", "memory");
}

static void quit(void) { call(EXIT, 0, 0); }

/* The kernel runs no handler without a restorer, though these never return to it. */
static void handle(int signal, long handler) {
    const long action[] = {handler, SA_RESTORER, (long)quit, 0};
    call(SIGACTION, signal, action);
}

__attribute__((force_align_arg_pointer)) void _start(void) {
    handle(SIGINT, (long)quit);
    handle(SIGTERM, (long)quit);
    handle(SIGCHLD, SIG_IGN); /* so the kernel reaps orphans */
    for (;;) call(PAUSE, 0, 0);
}
