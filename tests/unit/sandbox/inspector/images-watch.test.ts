import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { LayerChange } from "../../../../src/machine/agent/agent";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { Feed } from "../../../../src/shared/state/store";
import type { DockerEvent, ImageDetails, ImageSummary } from "../../../../src/machine/docker/docker";
import { ImagesWatch, type ImagesGuest } from "../../../../src/sandbox/inspector/images-watch";
import { isInLaterLayer, toSteps } from "../../../../src/sandbox/inspector/image-steps";
import { instructionOf } from "../../../../src/sandbox/inspector/instruction";

const never = new AbortController().signal;

/** An engine with a base image and one built on it. */
function guest() {
    const asked: string[] = [];
    const events = new Feed<DockerEvent>(10);
    const images = new Map<string, { tags: string[]; created: number; folders: string[] }>([
        ["sha256:base", { tags: ["busybox:latest"], created: 1, folders: ["/a"] }],
        ["sha256:web", { tags: ["web:1"], created: 2, folders: ["/a", "/b", "/c"] }],
        ["sha256:old", { tags: [], created: 3, folders: ["/a", "/b"] }],
    ]);
    const history = [
        { created_by: "ADD rootfs.tar /" },
        { created_by: 'CMD ["sh"]', empty_layer: true },
        { created_by: "WORKDIR /app" },
        { created_by: "RUN /bin/sh -c make # buildkit" },
    ];
    const sizes = [300, 0, 0, 4_000];
    const change: LayerChange = { path: "app", kind: "folder", change: "added", bytes: 0, hidden: 0 };
    const parts: ImagesGuest = {
        events,
        agent: {
            files: {
                read: async path => {
                    asked.push(path);
                    return encodeText(JSON.stringify({ history }));
                },
            },
            readLayer: async (path, below) => {
                asked.push([path, ...below].join(" "));
                return [change];
            },
        },
        docker: {
            images: {
                list: async () => {
                    asked.push("list");
                    return [...images].map(
                        ([id, { tags, created }]) =>
                            ({ id, tags, digests: [], bytes: 100, created, labels: {} }) satisfies ImageSummary,
                    );
                },
                inspect: async id => {
                    asked.push(`inspect ${id}`);
                    const found = images.get(id);
                    return found && ({ layerFolders: found.folders } as ImageDetails);
                },
                history: async () =>
                    sizes
                        .map((bytes, at) => ({ bytes, createdBy: history[at]!.created_by, empty: bytes === 0 }))
                        .reverse(),
            },
        },
    };
    const tell = (type: string, action = "tag", id = "") => events.emit({ type, action, id, attributes: {}, time: 0 });
    return { parts, asked, images, tell, change };
}

describe("images", () => {
    beforeEach(() => void vi.useFakeTimers());
    afterEach(() => void vi.useRealTimers());

    test("are read while somebody looks, those without a name last", async () => {
        const { parts, asked } = guest();
        const watch = new ImagesWatch();
        watch.start(parts);
        await vi.advanceTimersByTimeAsync(1_000);
        expect(asked).toEqual([]);
        watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(0);
        expect(watch.state.images.map(({ id }) => id)).toEqual(["sha256:web", "sha256:base", "sha256:old"]);
        expect(watch.state.images[0]!.layers).toEqual([
            { folder: "/a", below: [] },
            { folder: "/b", below: ["/a"] },
            { folder: "/c", below: ["/b", "/a"] },
        ]);
    });

    test("are read again when one changes, but known ones are not taken apart again", async () => {
        const { parts, asked, images, tell } = guest();
        const watch = new ImagesWatch();
        watch.start(parts);
        const stop = watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(0);
        asked.length = 0;
        images.set("sha256:new", { tags: ["web:2"], created: 4, folders: ["/a"] });
        tell("container");
        tell("image");
        tell("image");
        await vi.advanceTimersByTimeAsync(1_000);
        expect(asked).toEqual(["list", "inspect sha256:new"]);
        expect(watch.state.images[0]!.names).toEqual(["web:2"]);
        stop();
        tell("image");
        await vi.advanceTimersByTimeAsync(1_000);
        expect(asked).toHaveLength(2);
    });

    test("have other folders when they were removed and pulled again", async () => {
        const { parts, images, tell } = guest();
        const watch = new ImagesWatch();
        watch.start(parts);
        const folder = () => watch.state.images.find(({ id }) => id === "sha256:base")?.layers[0]?.folder;
        const leave = watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(0);
        images.get("sha256:base")!.folders = ["/pulled"];
        tell("image", "delete", "sha256:base");
        tell("image", "pull", "busybox:latest");
        await vi.advanceTimersByTimeAsync(1_000);
        expect(folder()).toBe("/pulled");
        leave();
        images.get("sha256:base")!.folders = ["/while nobody looked"];
        watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(0);
        expect(folder()).toBe("/while nobody looked");
    });

    test("consist of instructions, some of which made a layer, even an empty one", async () => {
        const { parts } = guest();
        const watch = new ImagesWatch();
        watch.start(parts);
        watch.subscribe(() => undefined);
        await vi.advanceTimersByTimeAsync(0);
        const steps = await watch.steps(watch.state.images[0]!, never);
        expect(steps.map(({ instruction, bytes, layer }) => [instruction, bytes, layer?.folder])).toEqual([
            ["ADD rootfs.tar /", 300, "/a"],
            ['CMD ["sh"]', 0, undefined],
            ["WORKDIR /app", 0, "/b"],
            ["RUN make", 4_000, "/c"],
        ]);
    });

    test("tell what a layer changed, and ask for it once", async () => {
        const { parts, asked, change } = guest();
        const watch = new ImagesWatch();
        const stop = watch.start(parts);
        const layer = { folder: "/c", below: ["/b", "/a"] };
        expect(await watch.changes(layer, never)).toEqual([change]);
        await watch.changes(layer, never);
        expect(asked).toEqual(["/c /b /a"]);
        stop();
        await expect(watch.changes(layer, never)).rejects.toMatchObject({ code: "lab.no-machine" });
    });
});

test.each([
    ["/bin/sh -c #(nop) COPY file:93035e9aad60fcc5 in /app/ ", "COPY … /app/"],
    ["/bin/sh -c #(nop)  ENV PORT=5000", "ENV PORT=5000"],
    ["/bin/sh -c apt-get   install git", "RUN apt-get install git"],
    ["RUN /bin/sh -c pip install flask # buildkit", "RUN pip install flask"],
    ["RUN |1 VERSION=3 /bin/sh -c make # buildkit", "RUN make"],
    ["RUN /bin/bash -o pipefail -c a | b # buildkit", "RUN a | b"],
    ["COPY app.py . # buildkit", "COPY app.py ."],
    ['CMD ["httpd"]', 'CMD ["httpd"]'],
])("the note %j means %j", (note, expected) => {
    expect(instructionOf(note)).toBe(expected);
});

test("a layer that is noted at CMD belongs to the instructions that changed files", () => {
    const notes = ["ADD rootfs /", "RUN make", 'CMD ["sh"]', "ENV A=1", "COPY app /", 'CMD ["app"]'];
    const steps = toSteps(
        notes.map(createdBy => ({ createdBy, empty: !createdBy.startsWith("CMD") })),
        [0, 0, 70, 0, 0, 5],
        [
            { folder: "/a", below: [] },
            { folder: "/b", below: ["/a"] },
        ],
    );
    expect(steps.map(({ bytes, layer, together }) => [bytes, layer?.folder, together])).toEqual([
        [0, undefined, 0],
        [70, "/a", 2],
        [0, undefined, 0],
        [0, undefined, 0],
        [5, "/b", 1],
        [0, undefined, 0],
    ]);
    expect(steps.map(isInLaterLayer)).toEqual([true, false, false, false, false, false]);
});
