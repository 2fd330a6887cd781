// @module-tag slow
// @packs labstore nats
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the lessons on MapReduce, messages and streams pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/04-distributed", /\/(map-reduce|messaging|streams|challenge)/), flags);
});
