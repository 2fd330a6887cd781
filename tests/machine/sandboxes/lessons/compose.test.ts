// @module-tag slow
// @packs alpine-like redis nginx
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the lessons on Compose pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/03-compose"), flags);
});
