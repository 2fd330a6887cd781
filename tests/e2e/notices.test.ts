/** NOTICES.txt of the real page and the real image. Neither a browser nor a VM starts. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { currentImage } from "../../src/image/store/current-image";
import { root } from "../../src/shared/node/project";
import { readPins } from "../../src/image/builder/pins/pins";
import { licenseNotices } from "../../src/image/licenses/notices";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer, type RunningServer } from "../../src/hosting/server/server";

let server: RunningServer;
let notices: string;

beforeAll(async () => {
    const { folder: image } = await currentImage();
    const generate = (page: string) => licenseNotices({ image, page, packs: [] });
    server = await startServer({ port: 0, dist: await ensurePage(), image, notices: generate });
    notices = await (await fetch(`${server.url}NOTICES.txt`)).text();
});
afterAll(async () => server?.close());

test.each([
    ["the page", "svelte"],
    ["a worker", "zstddec"],
    ["the editor", "@astral-sh/ruff-wasm-web"],
    ["the image", "v86"],
])("has the version and the licence text of what runs in %s: %s", (_where, name) => {
    const read = (file: string) => readFileSync(join(root, "node_modules", name, file), "utf8");
    const { version } = JSON.parse(read("package.json")) as { version: string };
    expect(notices).toContain(`--- ${name} ${version.split("+")[0]} (`);
    expect(notices).toContain(read(name === "svelte" ? "LICENSE.md" : "LICENSE").trim());
});

test("has every package that the build pinned for the VM and for the core, and nothing of other packs", async () => {
    const { debian, wheels } = (await readPins()).lock;
    const lines = new Set(notices.split("\n").map(line => line.replace(/ \(.*/, "").trim()));
    const pinned = [debian.guest, debian.base, debian.images.python!, debian.kernel].flatMap(Object.entries<string>);
    const expected = [
        ...pinned.map(([name, version]) => `${name} ${version}`),
        ...wheels.map(({ filename }) => filename.toLowerCase().split("-", 2).join(" ").replaceAll("_", "-")),
        /github.com\/hashicorp\/yamux \S+/.exec(readFileSync(join(root, "vm-images/agent/go.mod"), "utf8"))![0],
    ];
    expect(expected.filter(line => !lines.has(line))).toEqual([]);
    expect(notices).not.toContain("redis-server");
});
