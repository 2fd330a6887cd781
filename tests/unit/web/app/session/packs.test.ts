/** Requests of the guest, and lessons, that need a pack which the image does not have yet. */
import { afterEach, expect, test, vi } from "vitest";
import { PagePacks, type AskServer } from "../../../../../src/web/app/session/packs";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import { DrydockError } from "../../../../../src/shared/errors";
import type { PackStatus } from "../../../../../src/shared/domain/pack-status";
import { Store } from "../../../../../src/shared/state/store";
import { inEnglish } from "../../../../../src/shared/i18n/translate";
import { digestOf } from "../../../../../src/sandbox/internet/hub/digest";
import type { Bundle } from "../../../../../src/sandbox/internet/internet";
import type { UnbuiltPack } from "../../../../../src/sandbox/internet/packs/unbuilt";
import { createInternet, type InternetOptions } from "../../../../../src/sandbox/internet/router";
import { parseCourse } from "../../../../../src/course/format/parse/parse";
import { playgroundOf } from "../../../../../src/course/format/playground/playground";
import { course, kinds } from "../../../course/format/fixture";

const redis: UnbuiltPack = {
    name: "redis",
    repositories: [{ name: "library/redis", description: "a store", tags: ["8", "latest"] }],
};
const go: UnbuiltPack = { name: "go-modules", index: "go", repositories: [] };

/** An image without these two packs, to which `add` adds one. */
function site(options: InternetOptions = {}) {
    const files = new Map<string, object>([
        ["internet/unbuilt.json", { format: 1, packs: [redis, go] }],
        ["internet/hub/catalogue.json", { format: 1, repositories: [], blobs: {} }],
        ["internet/go/index.json", { modules: {} }],
    ]);
    const bundle: Bundle = {
        async open(path) {
            if (!files.has(path)) throw new DrydockError("internet.missing", path, "");
            const bytes = encodeText(JSON.stringify(files.get(path)));
            return { bytes: bytes.length, body: new Response(bytes).body! };
        },
    };
    const put = (blob: object) => {
        const bytes = encodeText(JSON.stringify(blob));
        files.set(`internet/hub/blobs/${digestOf(bytes).replace(":", "/")}`, blob);
        return { digest: digestOf(bytes), size: bytes.length };
    };
    const built: string[] = [];
    async function add({ name }: UnbuiltPack) {
        built.push(name);
        files.set("internet/unbuilt.json", { packs: [redis, go].filter(pack => !built.includes(pack.name)) });
        if (name === "go-modules")
            return void files.set("internet/go/index.json", {
                modules: { "a.b/c": { versions: ["v1.0.0"], named: [] } },
            });
        const mediaType = "application/vnd.oci.image.manifest.v1+json";
        const config = put({});
        const { digest, size } = put({ schemaVersion: 2, mediaType, config, layers: [] });
        files.set("internet/hub/catalogue.json", {
            format: 1,
            repositories: [
                {
                    name: "library/redis",
                    description: "",
                    tags: { 8: digest, latest: digest },
                    manifests: { [digest]: mediaType },
                },
            ],
            blobs: { [digest]: size, [config.digest]: config.size },
        });
    }
    const internet = createInternet(bundle, { buildPack: add, ...options });
    return { bundle, files, built, get: (url: string) => internet(new Request(url)) };
}

const manifestOf = (ref: string) => `http://hub.lab/v2/library/${ref.replace(":", "/manifests/")}`;

afterEach(() => void vi.useRealTimers());

test("a pull waits for its pack and then succeeds; the next one asks for nothing", async () => {
    const { get, built } = site();
    expect((await get(manifestOf("redis:8"))).status).toBe(200);
    expect((await get(manifestOf("redis:latest"))).status).toBe(200);
    expect(built).toEqual(["redis"]);
});

test("a stand-in waits for its pack too", async () => {
    const { get, built } = site({ standIns: new Store(true) });
    expect((await get(manifestOf("redis:7"))).status).toBe(200);
    expect(built).toEqual(["redis"]);
});

test.each(["python:3.11", "python:3.13"])(
    "without its pack, the slim image stands in for %s, and that is told",
    async ref => {
        const { get, files, bundle } = site();
        await get(manifestOf("redis:8"));
        const catalogue = JSON.stringify(files.get("internet/hub/catalogue.json"));
        files.set(
            "internet/hub/catalogue.json",
            JSON.parse(catalogue.replace("redis", "python").replace('"8"', '"3.13-slim"')),
        );
        const repositories = [{ name: "library/python", description: "", tags: ["3.13"] }];
        files.set("internet/unbuilt.json", { packs: [{ name: "python-full", repositories }] });
        const pull = (on: boolean) =>
            createInternet(bundle, { standIns: new Store(on) })(new Request(manifestOf(ref)), tell);
        const tell = vi.fn();
        expect((await pull(false)).ok).toBe(false);
        expect((await pull(true)).ok).toBe(true);
        expect(tell).toHaveBeenCalledWith({ kind: "stand-in", standIn: { asked: ref, answered: "python:3.13-slim" } });
    },
);

test("tag lists, searches and suggestions know an image before it is built, and build nothing", async () => {
    const { get, built } = site();
    expect(await (await get("http://hub.lab/v2/library/redis/tags/list")).text()).toContain('"8"');
    expect(await (await get("https://index.docker.io/v1/search?q=redis")).text()).toContain("a store");
    expect(await (await get("https://registry-1.docker.io/v2/library/reddis/manifests/latest")).text()).toContain(
        "Did you mean redis",
    );
    expect(built).toEqual([]);
});

test("a package index waits for its pack", async () => {
    const { get, built } = site();
    expect(await (await get("http://go.lab/a.b/c/@v/list")).text()).toContain("v1.0.0");
    expect(built).toEqual(["go-modules"]);
});

test("where nothing can be built, the response and the page name the command that builds the pack", async () => {
    const reported: string[] = [];
    const { get } = site({ buildPack: undefined, report: error => reported.push(error.code) });
    expect(await (await get(manifestOf("redis:8"))).text()).toContain("image build redis");
    expect(await (await get("http://go.lab/a.b/c/@v/list")).text()).toContain("image build go-modules");
    expect(reported).toEqual(["pack.not-built", "pack.not-built"]);
});

test("an index of a newer format is refused", async () => {
    const { get, files } = site();
    files.set("internet/unbuilt.json", { format: 2, packs: [] });
    expect((await get("http://go.lab/")).status).toBe(500);
});

/** The page, with a server that gives these statuses in turn and then stays with the last. */
const page = (...statuses: PackStatus[]) => open(false, statuses);

/** An Error: the server does not respond. */
function open(isImagePending: boolean, statuses: (PackStatus | Error)[]) {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const asked: string[] = [];
    const shown: string[] = [];
    const ask: AskServer = async (path, { method }) => {
        asked.push(`${method} ${path}`);
        const status = statuses.length > 1 ? statuses.shift() : statuses[0];
        if (status instanceof Error) throw status;
        return status ? Response.json(status) : new Response("No such page.", { status: 404 });
    };
    const packs = new PagePacks(site().bundle, ask, isImagePending);
    packs.awaited.subscribe(list =>
        shown.push(
            list.map(one => `${one.name}: ${one.state === "building" ? inEnglish(one.progress) : one.state}`).join(),
        ),
    );
    /** Waits for the bar's button. */
    async function button(): Promise<() => void> {
        for (;;) {
            const [first] = packs.awaited.state;
            if (first && first.state !== "building") return first.build;
            await vi.advanceTimersByTimeAsync(1000);
        }
    }
    async function outcome(waiting: Promise<void>): Promise<unknown> {
        let result: unknown;
        waiting.then(
            () => (result = "built"),
            (thrown: unknown) => (result = thrown),
        );
        while (result === undefined) await vi.advanceTimersByTimeAsync(1000);
        return result;
    }
    return { packs, asked, shown, button, outcome };
}

test("a lesson asks for its packs, and the page shows their progress until they are built", async () => {
    const { packs, asked, shown, outcome } = page(
        { state: "queued" },
        { state: "idle" },
        { state: "building", progress: "compressing" },
        { state: "built" },
    );
    const lesson = parseCourse(course(), kinds).course.parts[0]!.lessons[0]!;
    const requires = { ...lesson.requires, images: ["busybox", "redis:8"] };
    expect(await outcome(packs.forLesson({ ...lesson, requires }))).toBe("built");
    expect(asked).toEqual(["POST", "GET", "POST", "GET"].map(method => `${method} packs/redis`));
    expect([...new Set(shown)]).toEqual(["redis: Waiting for another build", "redis: compressing", ""]);
});

test.each<[string, PackStatus[], string]>([
    ["pack.failed", [{ state: "failed", cause: "no space left" }], "no space left"],
    ["pack.slow", [{ state: "queued" }], "still building"],
    ["pack.not-built", [], "is not built"],
])("a pull that cannot get its pack ends with %s", async (code, statuses, words) => {
    const { packs, outcome } = page(...statuses);
    expect(await outcome(packs.build(redis))).toMatchObject({ code, message: expect.stringContaining(words) });
});

const kubernetes = playgroundOf("playground/kubernetes")!;

test("a Kubernetes lesson asks for its checkpoint, and the page shows the progress", async () => {
    const { packs, asked, shown, outcome } = page(
        { state: "idle" },
        { state: "idle" },
        { state: "building", progress: "compiling" },
        { state: "built" },
    );
    expect(await outcome(packs.forVm(kubernetes))).toBe("built");
    expect(asked).toEqual(["GET", "GET", "POST", "GET"].map(method => `${method} packs/kubernetes-checkpoint`));
    expect([...new Set(shown)]).toEqual(["kubernetes-checkpoint: compiling", ""]);
});

test("nothing waits for a checkpoint that is built, that no server builds, or that the lesson does not use", async () => {
    expect(await page({ state: "built" }).packs.lacksCheckpoint(kubernetes)).toBe(false);
    expect(await page().packs.lacksCheckpoint(kubernetes)).toBe(false);
    const offline = new PagePacks(site().bundle, () => Promise.reject(new TypeError("Failed to fetch")));
    expect(await offline.lacksCheckpoint(kubernetes)).toBe(false);
    const { packs } = page({ state: "idle" });
    expect(await packs.lacksCheckpoint(kubernetes)).toBe(true);
    expect(await packs.lacksCheckpoint({ ...kubernetes, id: "@other/part/pods" })).toBe(true);
    const larger = { ...kubernetes, id: "@other/part/big", requires: { ...kubernetes.requires, memory: 2048 } };
    expect(await packs.lacksCheckpoint(larger)).toBe(false);
    expect(await packs.lacksCheckpoint(playgroundOf("playground/swarm")!)).toBe(false);
});

const kafka = playgroundOf("playground/kafka")!;
const offer: PackStatus = { state: "idle", seconds: 2_700, confirm: true };

test("a data system is requested only when the student confirms", async () => {
    const statuses: PackStatus[] = [offer];
    const { packs, asked, button, outcome } = open(false, statuses);
    const starting = packs.forVm(kafka);
    const images = ["redis:8"];
    expect(await outcome(packs.forLesson({ ...kafka, requires: { ...kafka.requires, images } }))).toBe("built");
    const build = await button();
    await vi.advanceTimersByTimeAsync(5000);
    expect(packs.awaited.state.map(pack => ({ ...pack, title: inEnglish(pack.title) }))).toMatchObject([
        { title: "the Kafka cluster", state: "offered", seconds: 2_700 },
    ]);
    expect(new Set(asked)).toEqual(new Set(["GET packs/kafka-checkpoint"]));
    build();
    await vi.waitFor(() => expect(asked).toContain("POST packs/kafka-checkpoint"));
    statuses[0] = { state: "built" };
    expect(await outcome(starting)).toBe("built");
});

test("a data system that somebody else has confirmed is followed without a question", async () => {
    const { packs, shown, outcome } = page(offer, offer, { state: "queued" }, { state: "built" });
    expect(await outcome(packs.forVm(kafka))).toBe("built");
    expect(shown).toEqual(["kafka-checkpoint: offered", ""]);
});

test("the offer ends with its VM", async () => {
    const { packs, button, outcome } = page(offer);
    const first = packs.forVm(kafka);
    await button();
    void packs.forVm(undefined);
    expect(await outcome(first)).toMatchObject({ name: "AbortError" });
    expect(packs.awaited.state).toEqual([]);
});

test("an offline download starts no data system's build, and says how long it would take", async () => {
    const { packs, asked, outcome } = page(offer);
    expect(await outcome(packs.forDownload(kafka))).toMatchObject({ advice: expect.stringContaining("45 minutes") });
    expect(asked).toEqual(["GET packs/kafka-checkpoint"]);
});

test("the VM waits for the image through a restart of the server and a failed build", async () => {
    const statuses: (PackStatus | Error)[] = [
        { state: "building", progress: "compiling" },
        new TypeError("Failed to fetch"),
        { state: "failed", cause: "no space left" },
    ];
    const { packs, asked, shown, button, outcome } = open(true, statuses);
    const starting = packs.forVm(undefined);
    const retry = await button();
    expect(shown).toEqual(["core: compiling", expect.stringContaining("is not responding"), "core: failed"]);
    expect(asked).not.toContain("POST packs/core");
    statuses[0] = { state: "built" };
    retry();
    expect(await outcome(starting)).toBe("built");
    expect([asked.at(-1), shown.at(-1)]).toEqual(["POST packs/core", ""]);
});
