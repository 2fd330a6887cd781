// @module-tag slow
// @packs alpine-like memcached node
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the lessons on containers pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/01-containers"), flags);
});
