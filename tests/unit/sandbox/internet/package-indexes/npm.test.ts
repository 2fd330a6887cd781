import { describe, expect, test } from "vitest";
import { pinnedIn } from "../../../../../src/image/builder/pins/npm-packages";
import { createInternet } from "../../../../../src/sandbox/internet/router";
import { bundleOfFiles } from "../bundle-of-files";
import { npmIndexFiles } from "./npm-packages";

const files = npmIndexFiles(({ name, version }) => Buffer.from(`the tarball of ${name}@${version}`));

describe("node.lab", () => {
    const ask = (
        path: string,
        headers: Record<string, string> = {},
        method = "GET",
        host = "node.lab",
        change?: Parameters<typeof bundleOfFiles>[1],
    ) => createInternet(bundleOfFiles(files, change))(new Request(`http://${host}${path}`, { method, headers }));
    const short = { Accept: "application/vnd.npm.install-v1+json; q=1.0, application/json; q=0.8, */*" };

    test("the short form has what an installer needs and no more", async () => {
        const response = await ask("/greet", short);
        expect(response.headers.get("Content-Type")).toBe("application/vnd.npm.install-v1+json");
        const body = (await response.json()) as {
            versions: Record<string, Record<string, unknown>>;
            "dist-tags": unknown;
        };
        expect(body["dist-tags"]).toEqual({ latest: "1.10.0" });
        expect(Object.keys(body.versions)).toEqual(["1.0.0", "1.10.0", "2.0.0-beta.1"]);
        expect(Object.keys(body.versions["1.10.0"]!).sort()).toEqual([
            "bin",
            "dependencies",
            "dist",
            "name",
            "version",
        ]);
    });

    test("addresses of tarballs are on the requested host", async () => {
        for (const path of ["/@lab%2fwords", "/@lab/words"]) {
            const body = (await (await ask(path)).json()) as {
                versions: Record<string, { dist: { tarball: string } }>;
            };
            expect(body.versions["2.3.0"]!.dist.tarball).toBe("http://node.lab/@lab/words/-/words-2.3.0.tgz");
        }
        const tarball = files.get("internet/node/lab-words-2.3.0.tgz")!;
        const head = await ask("/@lab/words/-/words-2.3.0.tgz", {}, "HEAD");
        expect([head.status, head.headers.get("Content-Length"), await head.text()]).toEqual([
            200,
            String(tarball.length),
            "",
        ]);
        const part = await ask("/@lab/words/-/words-2.3.0.tgz", { Range: "bytes=1-3" });
        expect([part.status, Buffer.from(await part.arrayBuffer())]).toEqual([206, tarball.subarray(1, 4)]);
    });

    test.each([
        ["/greet/latest", "1.10.0"],
        ["/greet/1.0.0", "1.0.0"],
    ])("%s is one version", async (path, version) => {
        expect(await (await ask(path)).json()).toMatchObject({ name: "greet", version, _id: `greet@${version}` });
    });

    test.each([
        ["/greet/9.9.9", "has no greet@9.9.9, but 1.0.0, 1.10.0"],
        ["/greet/-/greet-9.9.9.tgz", "of greet it has 1.0.0, 1.10.0"],
        ["/-/npm/v1/keys", "is not part of it"],
        ["/%", "% is not in this sandbox"],
        ["/@lab", "@lab is not in this sandbox"],
        ["/constructor", "constructor is not in this sandbox"],
        ["/..%2findex.json", "is not in this sandbox"],
    ])("%s is not there", async (path, words) => {
        const response = await ask(path);
        expect(response.status).toBe(404);
        expect(((await response.json()) as { error: string }).error).toContain(words);
    });

    test("a search has pages, and copes with invalid numbers", async () => {
        const names = async (query: string) =>
            (await (await ask(`/-/v1/search?${query}`)).json()) as {
                total: number;
                objects: { package: { name: string } }[];
            };
        expect((await names("text=greet&size=1&from=1")).objects.map(one => one.package.name)).toEqual(["@lab/words"]);
        expect(await names("text=polite")).toMatchObject({ total: 1 });
        expect((await names("text=&size=-5&from=x")).total).toBe(2);
    });

    test("a damaged list says so", async () => {
        const response = await ask("/greet", {}, "GET", "node.lab", (path, bytes) =>
            path.endsWith("index.json") ? Buffer.from("[]") : bytes,
        );
        expect([response.status, await response.text()]).toEqual([
            500,
            expect.stringContaining("list of JavaScript packages"),
        ]);
    });
});

test("a package-lock.json's packages, each once", () => {
    const entry = { version: "1.0.0", integrity: "sha512-a" };
    const lock = {
        packages: {
            "": { name: "top", version: "0" },
            "node_modules/a": entry,
            "node_modules/wish-0": { name: "@s/b", ...entry },
            "node_modules/a/node_modules/@s/b": entry,
            "node_modules/link": { link: true },
        },
    };
    expect(pinnedIn(JSON.stringify(lock))).toEqual([
        { name: "@s/b", ...entry },
        { name: "a", ...entry },
    ]);
});
