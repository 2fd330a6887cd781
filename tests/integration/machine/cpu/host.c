/*
 * Runs test cases on this computer's CPU; host.ts describes them. A signal's return loads every register at once, for
 * 32-bit code too, and the signal of the trap that ends a case saves them.
 */
#define _GNU_SOURCE
#include <asm/prctl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

enum { PAGE = 4096, ARENA_BYTES = 5 * PAGE, GS_BASE = 0x1000 };
enum { LEGACY_BYTES = 416, HEADER = 512, AVX = 576, XSAVE_BYTES = 832 };
#define ARENA ((uint8_t *)0x10000000)

struct state {
    uint64_t gprs[16], rip, rflags, long_mode, vector, error_code, fault_address;
    uint8_t xsave[XSAVE_BYTES];
};

static const int GPRS[16] = {REG_RAX, REG_RCX, REG_RDX, REG_RBX, REG_RSP, REG_RBP, REG_RSI, REG_RDI,
                             REG_R8,  REG_R9,  REG_R10, REG_R11, REG_R12, REG_R13, REG_R14, REG_R15};

static struct state state;
static sigjmp_buf finished;
static uint8_t before[ARENA_BYTES], signal_stack[1 << 16];

static void begin(int signal, siginfo_t *info, void *context) {
    (void)signal, (void)info;
    mcontext_t *machine = &((ucontext_t *)context)->uc_mcontext;
    uint8_t *xsave = (uint8_t *)machine->fpregs;
    for (int index = 0; index < 16; index++) machine->gregs[GPRS[index]] = state.gprs[index];
    machine->gregs[REG_RIP] = state.rip;
    machine->gregs[REG_EFL] = state.rflags;
    machine->gregs[REG_CSGSFS] = (machine->gregs[REG_CSGSFS] & ~0xffff) | (state.long_mode ? 0x33 : 0x23);
    memcpy(xsave, state.xsave, LEGACY_BYTES);
    memcpy(xsave + AVX, state.xsave + AVX, XSAVE_BYTES - AVX);
    xsave[HEADER] |= 7;
}

static void end(int signal, siginfo_t *info, void *context) {
    (void)signal, (void)info;
    mcontext_t *machine = &((ucontext_t *)context)->uc_mcontext;
    for (int index = 0; index < 16; index++) state.gprs[index] = machine->gregs[GPRS[index]];
    state.rip = machine->gregs[REG_RIP];
    state.rflags = machine->gregs[REG_EFL];
    state.vector = machine->gregs[REG_TRAPNO];
    state.error_code = machine->gregs[REG_ERR];
    state.fault_address = machine->gregs[REG_CR2];
    memcpy(state.xsave, machine->fpregs, XSAVE_BYTES);
    siglongjmp(finished, 1);
}

static void handle(int signal, void (*handler)(int, siginfo_t *, void *)) {
    struct sigaction action = {.sa_sigaction = handler, .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER};
    sigaction(signal, &action, NULL);
}

/* Patches are an offset, a length and the bytes. A length of zero ends them. */
static int read_patches(void) {
    memset(before, 0xcc, 2 * PAGE);
    memset(before + 2 * PAGE, 0, 3 * PAGE);
    for (uint32_t patch[2]; fread(patch, sizeof patch, 1, stdin) == 1;) {
        if (patch[1] == 0) return 1;
        if (fread(before + patch[0], patch[1], 1, stdin) != 1) break;
    }
    return 0;
}

static void write_changes(void) {
    for (uint32_t patch[2] = {0, 8}; patch[0] < ARENA_BYTES; patch[0] += 8) {
        if (memcmp(ARENA + patch[0], before + patch[0], 8) == 0) continue;
        fwrite(patch, sizeof patch, 1, stdout);
        fwrite(ARENA + patch[0], 8, 1, stdout);
    }
    fwrite((uint32_t[2]){0, 0}, 8, 1, stdout);
}

int main(void) {
    int flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED;
    if (mmap(ARENA, ARENA_BYTES, PROT_READ | PROT_WRITE, flags, -1, 0) == MAP_FAILED) return 1;
    if (mprotect(ARENA, 2 * PAGE, PROT_READ | PROT_WRITE | PROT_EXEC) || mprotect(ARENA + 4 * PAGE, PAGE, PROT_READ)) return 1;
    sigaltstack(&(stack_t){.ss_sp = signal_stack, .ss_size = sizeof signal_stack}, NULL);
    handle(SIGUSR1, begin);
    const int traps[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP};
    for (size_t index = 0; index < sizeof traps / sizeof *traps; index++) handle(traps[index], end);
    syscall(SYS_arch_prctl, ARCH_SET_GS, GS_BASE);
    /* 32-bit code needs data segments */
    __asm__ volatile("mov %0, %%ds; mov %0, %%es" : : "r"(0x2b));

    while (fread(&state, sizeof state, 1, stdin) == 1 && read_patches()) {
        memcpy(ARENA, before, 4 * PAGE);
        if (sigsetjmp(finished, 0) == 0) raise(SIGUSR1);
        fwrite(&state, sizeof state, 1, stdout);
        write_changes();
    }
    return 0;
}
