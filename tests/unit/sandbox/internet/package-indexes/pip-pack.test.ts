/** python.lab with the pack `pip` built, unbuilt and absent. */
import { expect, onTestFinished, test, vi } from "vitest";
import { Requests } from "../../../../../src/authoring/frozen/requests";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import { DrydockError } from "../../../../../src/shared/errors";
import { Store } from "../../../../../src/shared/state/store";
import { createInternet, type InternetOptions } from "../../../../../src/sandbox/internet/router";
import { bundleOfFiles } from "../bundle-of-files";

function lab(options: InternetOptions = {}, offline = false) {
    const files = new Map<string, Uint8Array>();
    const put = (path: string, value: unknown) => files.set(`internet/${path}`, encodeText(JSON.stringify(value)));
    const index = (folder: string, versions: Record<string, string>) => {
        const packages = Object.entries(versions).map(([name, version]) => {
            const filename = `${name}-${version}-py3-none-any.whl`;
            put(`${folder}/${filename}`, `from ${folder}`);
            return [name, [{ filename, sha256: "0".repeat(64), bytes: 1 }]];
        });
        put(`${folder}/index.json`, { packages: Object.fromEntries(packages) });
    };
    index("python", { orm: "2.1" });
    put("unbuilt.json", {
        packs: [{ name: "pip", index: "pip", packages: ["orm", "extra"], repositories: [] }],
    });
    const built: string[] = [];
    const buildPack = async ({ name }: { name: string }) => {
        built.push(name);
        index("pip", { orm: "2.0", extra: "1.0" });
        put("unbuilt.json", { packs: [] });
    };
    const bundle = bundleOfFiles(files);
    if (offline) put("unbuilt.json", { packs: [] });
    const open = (path: string) =>
        offline && path.startsWith("internet/pip/")
            ? Promise.reject(new DrydockError("offline.not-downloaded", "It is not downloaded.", "Connect."))
            : bundle.open(path);
    const requests = new Requests();
    const internet = requests.watch(createInternet({ open }, { buildPack, standIns: new Store(true), ...options }));
    const get = async (path: string) => (await internet(new Request(`http://python.lab${path}`))).text();
    return { get, built, requests };
}

test("a package of the core and a typo build nothing", async () => {
    const { get, built, requests } = lab();
    expect(await get("/simple/orm/")).toContain("/files/orm-2.1-");
    expect(await get("/files/orm-2.1-py3-none-any.whl")).toContain("from python");
    expect(await get("/simple/exrta/")).toContain("has no package");
    expect([...built, ...requests.indexes]).toEqual([]);
});

test("a package of the pack waits for it, and a frozen project notes the pack", async () => {
    const { get, built, requests } = lab();
    const url = /href="([^#]+)/.exec(await get("/simple/extra/"))![1]!;
    expect(await get(url)).toContain("from pip");
    expect(built).toEqual(["pip"]);
    expect([...requests.indexes]).toEqual(["pip"]);
});

test("a substitute is chosen among the pack's versions too", async () => {
    const { standIns } = JSON.parse(await lab().get("/lacking?requirement=orm==1.9"));
    expect(standIns.orm).toEqual(["2.0", "2.1"]);
});

test("where the pack cannot be built, pip is told so, and the core's versions still stand in", async () => {
    const { get } = lab({ buildPack: undefined });
    expect(await get("/lacking?requirement=extra")).toContain("image build pip");
    expect(JSON.parse(await get("/lacking?requirement=orm==1.9")).standIns).toEqual({ orm: ["2.1"] });
});

test("pip gets a response within its minute while the pack is being built", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { get } = lab({ buildPack: () => new Promise(() => undefined) });
    const [old, extra] = [get("/lacking?requirement=orm==1.9"), get("/lacking?requirement=extra")];
    await vi.advanceTimersByTimeAsync(30_000);
    expect(JSON.parse(await old).standIns).toEqual({ orm: ["2.1"] });
    expect(await extra).toContain("still building");
});

test("a download without the pack has the core's packages, and says why it lacks others", async () => {
    const { get } = lab({}, true);
    expect(await get("/simple/orm/")).toContain("/files/orm-2.1-");
    expect(await get("/lacking?requirement=extra")).toContain("not downloaded");
});
