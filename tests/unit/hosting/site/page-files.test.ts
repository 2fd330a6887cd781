import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { root } from "../../../../src/shared/node/project";
import { startServer } from "../../../../src/hosting/server/server";
import { bytesOf } from "../../../../src/hosting/site/content";
import { pageFiles } from "../../../../src/hosting/site/page-files";
import { inertSvg } from "../../../../src/hosting/site/picture";

const dist = mkdtempSync(join(tmpdir(), "drydock-dist-"));
const WORKER = "assets/online-worker-Ab3dEf9h.js";
const SCRIPTED = '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>';
const site = new Map<string, string>();

beforeAll(async () => {
    const source = (path: string): string => readFileSync(join(root, path), "utf8");
    const built = {
        "index.html": source("src/web/app/index.html"),
        "laptop.html": source("src/web/app/laptop.html"),
        "preview-runner.html": source("static/preview-runner.html"),
        "lessons/a/b.svg": SCRIPTED,
        ...Object.fromEntries(
            [WORKER, `${WORKER}.map`, `${WORKER}.br`, ".built-from", "preview/a.js"].map(one => [one, ""]),
        ),
    };
    for (const [path, text] of Object.entries(built)) {
        mkdirSync(dirname(join(dist, path)), { recursive: true });
        writeFileSync(join(dist, path), text);
    }
    const courses = new Map([
        ["mine", new Map(Object.entries({ "index.json": "{}", "a.SVG": SCRIPTED, "a.html": "", "b.pdf": "%PDF-1.7" }))],
    ]);
    for (const [path, content] of (await pageFiles({ dist, courses, version: "1" }, "image")).files)
        site.set(path, Buffer.from(await bytesOf(content)).toString());
});

afterAll(() => rmSync(dist, { recursive: true }));

describe("the page of a site", () => {
    test("has no file that a static host cannot use, and none of a course that could run", () => {
        expect([...site.keys()].sort()).toEqual([
            ...[".htaccess", ".nojekyll", "404.html", "_headers", WORKER, "config.json", "courses/mine/a.SVG"],
            "courses/mine/b.pdf",
            ...["courses/mine/index.json", "index.html", "laptop.html", "lessons/a/b.svg", "preview-runner.html"],
        ]);
        for (const path of ["courses/mine/a.SVG", "lessons/a/b.svg"]) expect(site.get(path)).not.toContain("<script");
        expect(JSON.parse(site.get("config.json")!)).toMatchObject({ courses: ["mine"], previewOrigins: [] });
    });

    test.each(["index.html", "laptop.html", "preview-runner.html"])(
        "%s has one policy, before all that it loads",
        path => {
            const [before, ...after] = site.get(path)!.split('http-equiv="Content-Security-Policy"');
            expect(after).toHaveLength(1);
            expect(before).not.toMatch(/<(script|link|style)/);
            expect(after[0]).toMatch(/^\s+content="default-src /);
            expect(after[0]).not.toContain("frame-ancestors");
        },
    );

    test("_headers and .htaccess have what Drydock's own server sends", async () => {
        // at an address without a second origin
        const server = await startServer({ port: 0, host: "127.0.0.2", dist, image: dist });
        const rules = site.get("_headers")!.split("\n\n");
        try {
            for (const path of ["/", "/laptop.html", "/preview-runner.html", `/${WORKER}`]) {
                const { headers } = await fetch(new URL(path, server.url));
                const lines = rules.filter(rule => ["/*", path].includes(rule.split("\n")[0]!)).join("\n");
                const security = [...headers].filter(([name]) => /policy|allowlist|^x-/.test(name));
                expect(security.length).toBeGreaterThan(5);
                for (const [name, value] of security) {
                    expect(lines.toLowerCase()).toContain(`  ${name}: ${value}`.toLowerCase());
                    expect(site.get(".htaccess")!.toLowerCase()).toContain(`set ${name} "${value}"`.toLowerCase());
                }
                expect(lines.match(/Content-Security-Policy/g)).toHaveLength(1);
            }
        } finally {
            await server.close();
        }
    });

    test.each<[string[] | "any" | undefined, string | undefined, string[] | undefined]>([
        [undefined, "frame-ancestors 'self'", []],
        ["any", undefined, undefined],
        [[], "frame-ancestors 'self'", []],
        [["https://a.example"], "frame-ancestors 'self' https://a.example", ["https://a.example"]],
    ])("only embed.html may be framed, by %j", async (embedOrigins, directive, inConfig) => {
        const built = mkdtempSync(join(tmpdir(), "drydock-dist-"));
        const server = await startServer({ port: 0, dist: built, image: built, embedOrigins });
        onTestFinished(() => server.close().then(() => rmSync(built, { recursive: true })));
        for (const name of ["index.html", "embed.html", "embed.js", "badge.svg"])
            writeFileSync(join(built, name), '<meta charset="utf-8">');
        const { files } = await pageFiles({ dist: built, version: "1", embedOrigins }, "image");
        const rules = (files.get("_headers") as string).split("\n\n");
        const headersOf = async (path: string): Promise<string[]> => [
            [...(await fetch(server.url + path)).headers].map(header => header.join(": ")).join("\n"),
            rules.find(rule => rule.startsWith(`/${path}\n`))!,
        ];
        const ancestors = async (path: string) =>
            (await headersOf(path)).map(headers => /frame-ancestors [^;]+/.exec(headers)?.[0]);
        expect(await ancestors("embed.html")).toEqual([directive, directive]);
        expect(await ancestors("index.html")).toEqual(Array(2).fill("frame-ancestors 'none'"));
        for (const headers of [...(await headersOf("embed.js")), ...(await headersOf("badge.svg"))])
            expect(headers).toMatch(/resource-policy: cross-origin/i);
        expect(JSON.parse(files.get("config.json") as string).embedOrigins).toEqual(inConfig);
    });

    test(".htaccess has no directive outside a test for its module", () => {
        const outermost = site.get(".htaccess")!.match(/^[^ #\n].*/gm)!;
        expect(outermost.filter(line => !/^<\/?IfModule/.test(line))).toEqual([]);
    });
});

describe("a picture's wrapper", () => {
    const rootOf = (svg: string): string | undefined =>
        /^<svg xmlns="[^"]+"(.*?)><image /.exec(inertSvg(encodeText(svg)))?.[1];

    test.each([
        [
            '<svg width="10cm" stroke-width="3" height=\'5\' viewBox="0,0\n 10 5">',
            ' width="10cm" height="5" viewBox="0,0 10 5"',
        ],
        ['<?xml version="1.0"?><!-- <svg width="1"> --><svg id=">" width="2">', ' width="2"'],
        ["<svg width='1\" onload=\"alert(1)' viewBox='0 0 1 1\"/><script>'>", ""],
        ["no picture", ""],
    ])("takes only a size from %j", (svg, size) => expect(rootOf(svg)).toBe(size));
});
