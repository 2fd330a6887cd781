import { describe, expect, test } from "vitest";
import { ownName, sitePathOf, siteStorage, storageName } from "../../../../src/shared/browser/site";

describe("the site's path", () => {
    test.each([
        ["http://localhost:5173/assets/index-Ab3.js", "/"],
        ["https://school.example/~ada/docker/assets/browser-x.js", "/~ada/docker/"],
        ["https://school.example/assets/course/assets/main-x.js", "/assets/course/"],
        ["https://school.example/my%20course/assets/main-x.js?v=2", "/my%20course/"],
        ["http://localhost:5173/@fs/home/assets/drydock/src/shared/browser/site.ts", "/"],
        ["file:///home/assets/site.ts", "/"],
        [undefined, "/"],
    ])("of %s is %s", (script, path) => expect(sitePathOf(script)).toBe(path));
});

describe("names in the browser's storage", () => {
    const paths = ["/", "/a/", "/a/b/", "/a%20b/"];

    test("are the released ones at the root", () => expect(storageName("drydock", "/")).toBe("drydock"));

    test("can name a folder", () => expect(storageName("points-1", "/a/b/")).not.toMatch(/[/\\]/));

    test.each(paths)("of the site %s belong to no other", path => {
        const stored = storageName("b/drydock", path);
        expect(paths.map(other => ownName(stored, other))).toEqual(
            paths.map(other => (other === path ? "b/drydock" : undefined)),
        );
    });

    test("sites that share localStorage read, list and remove only their own values", () => {
        const values = new Map<string, string>();
        const shared = {
            get length() {
                return values.size;
            },
            key: (index: number) => [...values.keys()][index] ?? null,
            getItem: (key: string) => values.get(key) ?? null,
            setItem: (key: string, text: string) => void values.set(key, text),
            removeItem: (key: string) => void values.delete(key),
        };
        const sites = paths.map(path => siteStorage(shared, path));
        for (const [index, site] of sites.entries()) site.setItem("drydock.last", `lesson ${index}`);
        sites[1]!.removeItem("drydock.last");
        expect(sites.map(site => site.getItem("drydock.last"))).toEqual(["lesson 0", null, "lesson 2", "lesson 3"]);
        expect(sites.map(site => site.keys())).toEqual([["drydock.last"], [], ["drydock.last"], ["drydock.last"]]);
    });
});
