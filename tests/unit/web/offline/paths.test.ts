import { expect, test } from "vitest";
import { isAsset, isDownloadable, pathOf, urlOf } from "../../../../src/web/offline/paths";

const site = new URL("https://example.test/a%20b/");

test("a path survives the way through its address", () => {
    for (const path of ["vm/internet/go/x/@v/v1+incompatible.zip", "vm/internet/debian/1%3a2 #?.deb"])
        expect(pathOf(site, new URL(urlOf(site, path)))).toBe(path);
    expect(pathOf(site, new URL("?class=1#/course", site))).toBe("index.html");
});

test("other sites and origins have no path", () => {
    for (const url of ["https://example.test/a/", "https://other.test/a%20b/", "https://example.test/a%20b/%"])
        expect(pathOf(site, new URL(url))).toBeUndefined();
});

test("the service worker leaves the server's routes and the pages of other sites alone", () => {
    const routes = ["packs/redis", "author/events", "class/api/sync", "site.json", "laptop.html"];
    const below = ["other/", "other/index.html", "other/vm/image.json", "other/assets/a.js", "courses/cs101/", "vm/"];
    expect([...routes, ...below].filter(path => isDownloadable(path) || isAsset(path))).toEqual([]);
});
