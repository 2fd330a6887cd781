/** A linked module fits only the CPU that linked it. tests/unit/machine/cpu-version.test.ts writes this file. */
export const CPU_VERSION = "7e5b36165ea4a523";
