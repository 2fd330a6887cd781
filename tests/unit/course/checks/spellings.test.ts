/** A right outcome passes however it was spelled, and a wrong one that looks alike does not. */
import { expect, test, vi } from "vitest";
import type { DockerEvent, ImageDetails } from "../../../../src/machine/docker/docker";
import { check, type FakeContainer, type World } from "./fakes";

const id = `sha256:${"ab12".repeat(16)}`;
const images = [{ id, tags: ["app:1", "app:latest"] }];
const running = (...all: Partial<FakeContainer>[]): World => ({
    images,
    containers: all.map((one, index) => ({ name: `c${index}`, image: "app:1", imageId: id, ...one })),
});
const built = (image: Partial<ImageDetails>): World => ({ images: [{ tags: ["app:1"], ...image }] });
const happened = (event: Partial<DockerEvent>): World => ({
    images,
    events: [{ type: "container", action: "start", ...event }],
});
const mounted = (source: string) =>
    running({ mounts: [{ kind: "bind", name: undefined, source, destination: "/data", readOnly: false }] });

const image = "app:1";
const ref = "app:1";
const started = { type: "container", action: "start", attributes: { image } };
const pulled = (name: string) => ({ type: "image", action: "pull", attributes: { name } });
const pull = happened({ type: "image", action: "pull", id: "redis:7", attributes: { name: "redis" } });

test.each<[string, object, World, "pass" | "fail"]>([
    ["container", { image }, running({ image: "ab12" }), "pass"],
    ["container", { image, name: "c0" }, running({ image: "app" }), "pass"],
    ["container", { image, name: "c0" }, running({ image: "app:2", imageId: "sha256:other" }), "fail"],
    ["container", { image, count: 2 }, running({}, { image: "app" }), "pass"],
    ["container", { image, count: 1 }, running({}, { image: "app" }), "pass"],
    ["container", { image, count: 1 }, running({ image: "app" }, { image: "app" }), "fail"],
    ["container", { image, count: 0 }, running({ image: "app" }), "pass"],
    ["container", { image, count: 0 }, running({ image: "ab12" }), "fail"],
    ["container", { image, mounts: { "/data/": "/workspace/data" } }, mounted("/workspace/./data/"), "pass"],
    ["container", { image, mounts: { "/data": "/workspace/data" } }, mounted("/workspace/data/.."), "fail"],
    ["container", { image, command: ["sh", "x.sh"] }, running({ command: ["/bin/sh", "./x.sh"] }), "pass"],
    ["container", { image, command: ["run"] }, running({ command: ["./run"] }), "fail"],
    ["exec", { in: image, argv: ["true"] }, running({ image: "app" }), "pass"],
    ["image", { ref, workdir: "/app" }, built({ workingFolder: "/app/" }), "pass"],
    ["image", { ref, workdir: "/app" }, built({}), "fail"],
    ["image", { ref, entrypoint: ["python"] }, built({ entrypoint: ["/usr/bin/python3", "-u"] }), "pass"],
    ["image", { ref, entrypoint: ["python"] }, built({ entrypoint: ["python2"] }), "fail"],
    ["image", { ref, cmd: ["python3"] }, built({ command: ["python"] }), "fail"],
    ["image", { ref, cmd: ["python3"] }, built({ command: ["python"], env: { PYTHON_VERSION: "3.13" } }), "pass"],
    ["image", { ref, cmd: ["app.py"] }, built({ entrypoint: ["python"], command: ["./app.py"] }), "pass"],
    ["image", { ref, user: "app" }, built({ user: "app:app" }), "pass"],
    ["image", { ref, user: "app" }, built({ user: "root:app" }), "fail"],
    ["image", { ref, user: "root" }, built({}), "pass"],
    ["event", started, happened({ attributes: { image: "ab12ab12" } }), "pass"],
    ["event", started, happened({ attributes: { image: "app" } }), "pass"],
    ["event", started, happened({ attributes: { image: "app:2" } }), "fail"],
    ["event", pulled("docker.io/library/redis:7"), pull, "pass"],
    ["event", pulled("redis:latest"), pull, "fail"],
])("case %#: %s %j", async (kind, fields, world, status) => {
    expect(await check(kind, fields, world)).toMatchObject({ status });
});

test("a line of the history with pip3", async () => {
    const world = { ...built({}), history: ["RUN /bin/sh -c python3 -m pip install flask # buildkit"] };
    expect(await check("image", { ref, history: "-c pip install" }, world)).toMatchObject({ status: "pass" });
});

test("an http check sends its body in a browser without Request.body", async ({ onTestFinished }) => {
    const missing = vi.spyOn(Request.prototype, "body", "get").mockReturnValue(undefined as never);
    onTestFinished(() => missing.mockRestore());
    const world: World = { http: request => new Response(request.body) };
    const fields = { port: 8000, method: "POST", body: "a=1", contains: "a=1" };
    expect(await check("http", fields, world)).toMatchObject({ status: "pass" });
});
