// @slow
// @packs labstore alpine-like redis etcd
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsLike } from "./solve";

const flags = useEngine();

test("the lessons on distributed stores pass on sandboxes", async () => {
    await expectPasses(await lessonsLike(/^distributed\/(?!map-reduce|messaging|streams|challenge)/), flags);
});
