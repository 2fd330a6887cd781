/** The parts of a DrydockError. */
export interface Refusal {
    code: string;
    message: string;
    advice: string;
}

/** The path of a program on PATH or in a usual folder. On Windows, `name` has no extension. */
export function findProgram(name: string): string | undefined;

/** The command that starts a Python 3 with pip. */
export function pipPython(): string | undefined;

/** The command line that installs these packages with this system's package manager, if that is a known one. */
export function installCommand(debianPackages: readonly string[]): string | undefined;

/** undefined if Go and pip are there, which every build needs. */
export function whyNoTools(): Refusal | undefined;
