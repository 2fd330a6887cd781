import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { usedBy } from "../../../../src/authoring/passes/used";
import { createFileBundle } from "../../../../src/image/store/file-bundle";
import { withTrace, type Touched } from "../../../../src/image/trace/trace";

test("a run has used the images whose manifests it read, and the indexes that it opened", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-used-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const refs = ["library/redis:8", "library/redis:8-alpine-like", "library/nginx:latest", "acme/own:1"];
    const digests = refs.map((_ref, index) => `sha256:${String(index).repeat(64)}`);
    const repositories = refs.map((ref, index) => ({
        name: ref.split(":")[0],
        description: "",
        tags: { [ref.split(":")[1]!]: digests[index] },
        manifests: { [digests[index]!]: "application/json" },
    }));
    const catalogue = { format: 1, repositories, blobs: Object.fromEntries(digests.map(digest => [digest, 1])) };
    const blobs = digests.map(digest => `hub/blobs/${digest.replace(":", "/")}`);

    const trace: Touched[] = [];
    const bundle = withTrace(
        touched => trace.push(touched),
        () => createFileBundle(folder),
    );
    for (const name of ["hub/catalogue.json", blobs[1]!, blobs[3]!, "debian/index.json", "unbuilt.json"]) {
        const file = join(folder, "internet", name);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, JSON.stringify(catalogue));
        await new Response((await bundle.open(`internet/${name}`)).body).text();
    }
    expect(await usedBy(trace)).toEqual(["image added-images", "image redis-alpine-like", "index debian"]);
});

test("only a guest that is not native has used the emulator", async () => {
    expect(await usedBy([{ kind: "guest", native: true }])).toEqual([]);
    expect(await usedBy([{ kind: "guest", native: false }])).toEqual(["VM"]);
});
