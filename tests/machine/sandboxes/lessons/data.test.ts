// @module-tag slow
// @packs alpine-like openjdk kafka cassandra hdfs spark
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the data systems start live, and their lessons pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/06-data", /\/(?!challenge)/), flags);
}, 1_200_000);
