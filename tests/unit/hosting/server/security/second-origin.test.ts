import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { sitePreview } from "../../../../../src/cli/commands/site/site-preview";
import { configuredEmbedders, configuredOrigins } from "../../../../../src/hosting/server/security/preview-policy";
import { writePreviewSite } from "../../../../../src/hosting/server/preview-site";
import { secondOriginOf } from "../../../../../src/hosting/server/security/second-origin";

const check = (page: string, preview: string, allowSameSite = false) =>
    secondOriginOf({ "page-origin": page, "preview-origin": [preview], "allow-same-site": allowSameSite });

test.each([
    ["https://docker.example.edu", "https://example.net:8443"],
    ["https://a.github.io", "https://b.github.io"],
    ["https://a.ac.uk", "https://b.ac.uk"],
    ["http://localhost:8000", "http://pages.localhost:8001"],
])("%s may have its preview at %s", (page, preview) => {
    expect(check(`${page}/`, preview.toUpperCase())).toEqual({ page, previews: [preview] });
});

test.each([
    ["https://docker.cs.example.ac.uk:8443", "a port does not separate them"],
    ["https://preview.example.ac.uk", "both under example.ac.uk"],
    ["https://preview.docker.cs.example.ac.uk", "both under example.ac.uk"],
    ["http://example.net", "does not use https"],
    ["https://docker.cs.example.ac.uk.", "is not an origin"],
    ["https://example.net/preview/", "is not an origin"],
    ["https://user@example.net", "is not an origin"],
    ["https://*.example.net", "is not an origin"],
    ["https://a;script-src", "is not an origin"],
    ["example.net", "is not an origin"],
])("%s is refused: %s", (preview, reason) => {
    expect(() => check("https://docker.cs.example.ac.uk", preview)).toThrow(reason);
});

test("--allow-same-site accepts another name under the page's domain, but never the page's own", () => {
    expect(check("https://a.example.edu", "https://b.example.edu", true)?.previews).toEqual(["https://b.example.edu"]);
    expect(() => check("https://a.example.edu", "https://a.example.edu:8443", true)).toThrow("host name");
});

test("the options come together or not at all", () => {
    expect(secondOriginOf({})).toBeUndefined();
    for (const flags of [{ "preview-origin": ["https://example.net"] }, { "page-origin": "https://example.edu" }])
        expect(() => secondOriginOf(flags)).toThrow("needs both");
});

test("the server uses the configured origins only under their own names", () => {
    const origins = check("https://example.edu", "https://example.net");
    expect(configuredOrigins("Example.edu:443", origins)).toBe(origins);
    expect(configuredEmbedders("example.net", origins)).toEqual(["https://example.edu"]);
    for (const host of ["example.net", "localhost", undefined])
        expect(configuredOrigins(host, origins)).toBeUndefined();
    for (const host of ["example.edu", "x.example.net"]) expect(configuredEmbedders(host, origins)).toBeUndefined();
});

test("the second origin's folder gets the preview's files and headers, and is never somebody else's", async () => {
    const dist = mkdtempSync(join(tmpdir(), "drydock-second-"));
    onTestFinished(() => rmSync(dist, { recursive: true }));
    mkdirSync(join(dist, "preview"));
    for (const name of ["bridge.html", "bridge.html.br"]) writeFileSync(join(dist, "preview", name), "");
    const out = join(dist, "out");
    for (const pageOrigin of ["https://old.example.edu", "https://example.edu"])
        await writePreviewSite({ dist, out, pageOrigin });
    expect(readdirSync(out).sort()).toEqual([".htaccess", "404.html", "_headers", "bridge.html"]);
    for (const name of ["_headers", ".htaccess"])
        expect(readFileSync(join(out, name), "utf8")).toMatch(
            /default-src 'none'.*frame-ancestors https:\/\/example\.edu"?\n/,
        );
    await expect(writePreviewSite({ dist, out: dist, pageOrigin: "https://example.edu" })).rejects.toThrow(
        "is not empty",
    );
});

test("site keeps the second origin's folder apart from its own", () => {
    const flags = { "page-origin": "https://example.edu", "preview-origin": ["https://example.net"] };
    const site = join(tmpdir(), "site");
    expect(sitePreview(flags, site).origins).toEqual(["https://example.net"]);
    for (const out of [site, join(site, "preview"), tmpdir()])
        expect(() => sitePreview({ ...flags, "preview-out": out }, site)).toThrow("apart from the site's");
    expect(() => sitePreview({ "preview-out": "x" }, site)).toThrow("needs --preview-origin");
});
