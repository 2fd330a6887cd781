import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { namesOfBase } from "../../../../src/image/store/stored-images";
import { startServer, type ServerOptions } from "../../../../src/hosting/server/server";
import { parseSiteFile } from "../../../../src/hosting/site/site-file";
import { chunkOf, writeIn, writeTinyImage } from "../../web/offline/tiny-image";

async function serve(options: Partial<ServerOptions> = {}): Promise<{ url: string; dist: string }> {
    const folder = mkdtempSync(join(tmpdir(), "drydock-site-list-"));
    const [dist, image] = [join(folder, "dist"), join(folder, "image")];
    for (const path of ["index.html", "index.html.br", "assets/a.js", "assets/a.js.map", "preview/a.js", ".built-from"])
        writeIn(dist, path, path);
    writeTinyImage(image, ["a chunk"]);
    const server = await startServer({ port: 0, dist, image, ...options });
    onTestFinished(async () => {
        await server.close();
        rmSync(folder, { recursive: true });
    });
    return { url: `${server.url}site.json`, dist };
}

test("site.json lists what the page can fetch, and changes with it", async () => {
    const { url, dist } = await serve();
    const response = await fetch(url);
    const { id, files } = parseSiteFile(await response.text());
    expect(Object.keys(files).filter(path => !path.startsWith("vm/"))).toEqual(["assets/a.js", "index.html"]);
    expect(files[chunkOf("a chunk")]).toMatchObject({ bytes: 7 });
    const headers = { "If-None-Match": response.headers.get("ETag")! };
    expect((await fetch(url, { headers })).status).toBe(304);
    writeIn(dist, "index.html", "another page");
    expect(parseSiteFile(await (await fetch(url, { headers })).text()).id).not.toBe(id);
});

test("site.json has the files of the earlier bases that are asked for, and ignores unknown ones", async () => {
    const old = mkdtempSync(join(tmpdir(), "drydock-site-list-"));
    onTestFinished(() => rmSync(old, { recursive: true }));
    writeTinyImage(old, ["an old chunk"]);
    const { url } = await serve({ earlier: async () => [old] });
    const earlier = async (bases: string) =>
        Object.keys(parseSiteFile(await (await fetch(`${url}?bases=${bases}`)).text()).earlier);
    expect(await earlier("unknown")).toEqual([]);
    expect(await earlier(`unknown,${(await namesOfBase(old))[0]}`)).toContain(chunkOf("an old chunk"));
});

test("a site folder's own site.json is served as it is", async () => {
    const { url, dist } = await serve();
    writeIn(dist, "site.json", "{}");
    expect(await (await fetch(url)).text()).toBe("{}");
});

test("an author's preview has none", async () => {
    expect((await fetch((await serve({ author: async () => undefined })).url)).status).toBe(404);
});
