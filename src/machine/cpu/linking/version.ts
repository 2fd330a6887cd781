/** A linked module fits only the CPU that linked it. tests/unit/machine/cpu-version.test.ts writes this file. */
export const CPU_VERSION = "e1c4091fa31cfcc6";
