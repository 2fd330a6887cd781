/** When a server builds Kubernetes, with a builder that only takes notes. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { preparedName } from "../../../src/authoring/prepared/name";
import { deferred } from "../../../src/base/deferred";
import { usesLargeCheckpoint } from "../../../src/cli/build/large-checkpoints";
import { ownLessons } from "../../../src/cli/build/own-lessons";
import { openServedImage } from "../../../src/cli/build/served-image";
import type { BuiltImage } from "../../../src/host/current-image";
import { KAFKA_PLAYGROUND, KUBERNETES_PLAYGROUND } from "../../../src/lesson/lesson-address";
import { playgroundOf } from "../../../src/lesson/playground";
import { preparedPath } from "../../../src/vm/machine";

const current = vi.hoisted(() => ({ folder: "", manifest: { packs: [] as { name: string }[] } }));
vi.mock("../../../src/host/current-image", () => ({ currentImage: async () => structuredClone(current) }));
vi.mock("../../../src/cli/build/builder", () => ({ canAddPacks: async () => true }));

/** `setUp` resolves to whether the cluster's setup succeeds. */
async function server(setUp = async () => true, others: Promise<void> = Promise.resolve()) {
    current.folder = mkdtempSync(join(tmpdir(), "drydock-served-"));
    current.manifest = { packs: [] };
    const quiet = vi.spyOn(console, "error").mockImplementation(() => undefined);
    const built: string[] = [];
    const served = await openServedImage({
        async image({ packs }) {
            for (const name of packs.filter(name => !built.includes(name))) {
                built.push(name);
                current.manifest.packs.push({ name });
            }
            return structuredClone(current) as unknown as BuiltImage;
        },
        async checkpoints(ids) {
            const large = [KUBERNETES_PLAYGROUND, KAFKA_PLAYGROUND].find(id => ids.includes(id));
            if (!large) return others.then(() => void built.push("other checkpoints"));
            if (!(await setUp())) return;
            const file = join(current.folder, preparedPath(preparedName(playgroundOf(large)!)!));
            mkdirSync(dirname(file), { recursive: true });
            writeFileSync(file, "");
            built.push("its checkpoint");
        },
        close: async () => undefined,
    });
    onTestFinished(async () => {
        await served.close();
        quiet.mockRestore();
        rmSync(current.folder, { recursive: true });
    });
    const packs = served.options.packs!;
    const state = async (name = "kubernetes-checkpoint") => (await packs.status(name))?.state;
    return { served, built, state, want: () => packs.want("kubernetes-checkpoint") };
}

test("the background builds Kubernetes after all other packs and checkpoints", async () => {
    const { served, built, state } = await server();
    expect(await state()).toBe("idle");
    await served.buildInBackground(["alpine-like", "etcd", "nginx", "kubernetes", "apt"]);
    await expect.poll(state).toBe("built");
    expect(built.slice(3)).toEqual(["apt", "other checkpoints", "kubernetes", "its checkpoint"]);
});

test("Kafka comes after Kubernetes", async () => {
    const { served, built, state } = await server();
    await served.buildInBackground(["alpine-like", "etcd", "nginx", "kubernetes", "openjdk", "kafka"]);
    await expect.poll(() => state("kafka-checkpoint")).toBe("built");
    expect(built.slice(4)).toEqual(["other checkpoints", "kubernetes", "its checkpoint", "kafka", "its checkpoint"]);
});

test("a student's request does not wait for the other checkpoints", async () => {
    const others = deferred<void>();
    const { served, built, state, want } = await server(undefined, others.promise);
    const background = served.buildInBackground(["kubernetes", "apt"]);
    await want();
    await expect.poll(state).toBe("built");
    others.resolve();
    await background;
    expect(built.slice(-2)).toEqual(["its checkpoint", "other checkpoints"]);
});

test("a setup that fails is reported, and not repeated", async () => {
    const setUp = vi.fn(async () => false);
    const { state, want } = await server(setUp);
    await want();
    await expect.poll(state).toBe("failed");
    expect(setUp).toHaveBeenCalledOnce();
});

test("all of Drydock's lessons on large clusters share a playground's checkpoint", async () => {
    const lessons = await ownLessons();
    expect(lessons.filter(usesLargeCheckpoint)).toEqual(lessons.filter(({ cluster }) => cluster && !cluster.hosts));
});
