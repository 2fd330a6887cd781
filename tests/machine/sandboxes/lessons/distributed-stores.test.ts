// @module-tag slow
// @packs labstore alpine-like redis etcd
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the lessons on distributed stores pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/04-distributed", /\/(?!map-reduce|messaging|streams|challenge)/), flags);
});
