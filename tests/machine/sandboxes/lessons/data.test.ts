// @slow
// @packs alpine-like openjdk kafka cassandra hdfs spark
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsLike } from "./solve";

const flags = useEngine();

test("the data systems start live, and their lessons pass on sandboxes", async () => {
    await expectPasses(await lessonsLike(/^data\//), flags);
}, 1_200_000);
