/** A linked module fits only the CPU that linked it. tests/unit/machine/cpu-version.test.ts writes this file. */
export const CPU_VERSION = "1269a0e3e321ec3e";
