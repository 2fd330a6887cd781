/* The first process of a Pod: it holds the namespaces open. Without a C library, so system calls go by number. */
enum { EXIT = 1, PAUSE = 29, SIGNAL = 48 };
enum { SIGINT = 2, SIGTERM = 15, SIGCHLD = 17, SIG_IGN = 1 };

static void call(int number, int first, int second) {
    __asm__ volatile("int $0x80" : "+a"(number) : "b"(first), "c"(second) : "memory");
}

static void quit(void) { call(EXIT, 0, 0); }

void _start(void) {
    call(SIGNAL, SIGINT, (int)quit);
    call(SIGNAL, SIGTERM, (int)quit);
    call(SIGNAL, SIGCHLD, SIG_IGN); /* so the kernel reaps orphans */
    for (;;) call(PAUSE, 0, 0);
}
