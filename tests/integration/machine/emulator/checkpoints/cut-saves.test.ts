// @module-tag slow
import { test } from "vitest";
import { cutSaves } from "../../../../unit/machine/emulator/checkpoints/cut-saves";

test(
    "200 ends in the middle of saves: nothing is damaged, and only the unfinished save is lost",
    () => cutSaves(200),
    120_000,
);
