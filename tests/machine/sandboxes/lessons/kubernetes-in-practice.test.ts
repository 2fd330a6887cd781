// @module-tag slow
// @packs kubernetes etcd alpine-like nginx
import { test } from "vitest";
import { useEngine } from "./engine";
import { expectPasses, lessonsIn } from "./solve";

const flags = useEngine();

test("the lessons on Kubernetes in practice pass on sandboxes", async () => {
    await expectPasses(await lessonsIn("lessons/07-kubernetes"), flags);
}, 1_800_000);
