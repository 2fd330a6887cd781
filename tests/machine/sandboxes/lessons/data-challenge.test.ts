// @module-tag slow
// @packs alpine-like openjdk kafka
/** Apart from the other data lessons, because it takes longer than they do together. */
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the challenge on Kafka passes on a sandbox", async () => {
    await expectPasses(await lessonsIn("lessons/06-data", /\/challenge/), flags);
}, 1_800_000);
