/** Resolves when the person ends the program, with Ctrl-C or by closing the terminal. */
export function interrupted(): Promise<void> {
    return new Promise(resolve => {
        for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(signal, () => resolve());
    });
}
