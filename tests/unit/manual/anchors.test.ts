/** pages.test.ts checks the same links by GitHub's rules. */
import { expect, test } from "vitest";
import { manualFiles } from "../../../src/hosting/server/manual/write-manual";
import { lexer, slugify } from "../../manual/docsify";
import { linksIn, parse } from "../../manual/markdown";

const pages = new Map(
    [...manualFiles()].filter(([path]) => path.endsWith(".md")).map(([path, text]) => [`/${path}`, text.toString()]),
);

test("in the served manual, each link to a heading has the id that Docsify gives it", () => {
    const places = [...pages].flatMap(([path, markdown]) => {
        slugify.clear();
        return lexer(markdown).flatMap(({ type, text }) => (type === "heading" ? `${path}#${slugify(text!)}` : []));
    });
    const links = [...pages].flatMap(([path, markdown]) =>
        linksIn(parse(markdown))
            .filter(href => /^[/#]/.test(href) && href.includes("#"))
            .map(href => (href.startsWith("#") ? path + href : href)),
    );
    expect(links).toContain("/SECURITY.md#a-sandbox-on-a-server");
    expect(links.filter(link => !places.includes(link))).toEqual([]);
});
