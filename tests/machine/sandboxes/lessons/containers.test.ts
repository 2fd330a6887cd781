// @slow
// @packs alpine-like memcached node
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsLike } from "./solve";

const flags = useEngine();

test("the lessons on containers pass on sandboxes", async () => {
    await expectPasses(await lessonsLike(/^containers\//), flags);
});
