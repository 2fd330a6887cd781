// @module-tag slow
// @packs apt registry conda
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the lessons on images pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/02-images"), flags);
});
