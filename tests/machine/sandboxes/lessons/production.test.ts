// @module-tag slow
// @packs prometheus pip
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the lessons on production pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/08-production"), flags);
});
