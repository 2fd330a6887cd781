/**
 * What goes wrong when a process is started, in the words and with the numbers of runc, which everybody else has.
 *
 * The oracle is runc in this same guest. A container started with `--runtime runc` belongs to it with all that follows.
 */
// @module-tag slow
import { afterAll, beforeAll, describe } from "vitest";
import { IN_THE_VM, RUN } from "./exit-code-rows";
import { nativeIfPossible } from "../machine";
import { compare, Comparison } from "./runtime-comparison";

describe.each([
    { where: "on any kernel", native: nativeIfPossible, rows: RUN },
    { where: "in the VM", native: false, rows: IN_THE_VM },
])("$where", ({ native, rows }) => {
    let comparison: Comparison;

    beforeAll(async () => {
        comparison = await Comparison.start({ native });
    });
    afterAll(() => comparison?.stop());

    compare(() => comparison, rows);
});
