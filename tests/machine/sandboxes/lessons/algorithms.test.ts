// @module-tag slow
// @packs etcd postgres
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the lessons on distributed algorithms pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/09-algorithms"), flags);
});
