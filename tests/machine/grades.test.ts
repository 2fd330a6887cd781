/** `grades --verify` in the emulated VM. */
// @module-tag slow
import { test } from "vitest";
import { expectVerdicts } from "./verdicts";

test("an honest hand-in is verified; an edited score and a shortcut fail", async () => {
    await expectVerdicts();
});
