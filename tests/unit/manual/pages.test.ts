import { existsSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { linksForSite } from "../../../src/hosting/server/manual/links";
import { manualSources } from "../../../src/hosting/server/manual/write-manual";
import { root } from "../../../src/shared/node/project";
import { anchorsIn, linksIn, textOf, tokensOf } from "../../manual/markdown";

const CONTENTS = "docs/README.md";
const pages = manualSources().filter(file => file.endsWith(".md"));
const readmes = ["README.md", "lessons/README.md"];
const others = ["CONTRIBUTING.md", "vm-images/README.md", "tests/unit/compatibility/README.md"];
const parsed = new Map([...pages, ...readmes, ...others].map(file => [file, tokensOf(file)]));

function targetsOf(file: string): { path: string; anchor?: string }[] {
    return linksIn(parsed.get(file)!)
        .filter(href => !/^https?:/.test(href))
        .map(href => href.split("#"))
        .map(([path, anchor]) => ({ path: path ? posix.join(posix.dirname(file), path) : file, anchor }));
}

test("everything outside the reference has at most 18,000 words, code and tables included", () => {
    const counted = [...readmes, ...pages.filter(file => /^docs\/(?!reference\/)/.test(file))];
    expect(counted.map(textOf).join("\n").split(/\s+/).length).toBeLessThanOrEqual(18_000);
});

test("the threat model has at most 2,500 words", () => {
    expect(textOf("SECURITY.md").split(/\s+/).length).toBeLessThanOrEqual(2_500);
});

test("the contents, and so the sidebar and the search, have every page", () => {
    expect(new Set([CONTENTS, ...targetsOf(CONTENTS).map(({ path }) => path)])).toEqual(new Set(pages));
});

test.each([...parsed.keys()])("each link in %s leads to a file and a heading that exist", file => {
    const broken = targetsOf(file).filter(
        ({ path, anchor }) =>
            !existsSync(join(root, path)) ||
            (anchor && !anchorsIn(parsed.get(path) ?? tokensOf(path)).includes(anchor)),
    );
    expect(broken).toEqual([]);
});

test("no text is taken for an HTML tag, which a browser would hide", () => {
    const tags = pages.flatMap(file =>
        parsed
            .get(file)!
            .filter(({ type, content }) => type.startsWith("html_") && !content.startsWith("<!--"))
            .map(({ content }) => `${file}: ${content}`),
    );
    expect(tags).toEqual([]);
});

test("every page that a message or a comment names exists", () => {
    const named = ["src", "vm-images/deploy"]
        .flatMap(folder =>
            readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map(path => join(folder, path)),
        )
        .filter(file => /\.(ts|mjs|svelte|yaml|conf|service)$/.test(file))
        .flatMap(file => textOf(file).match(/(?<![\w/])docs\/[\w/-]+\.md/g) ?? []);
    expect(named).toContain("docs/reference/catalogue.md");
    expect(named.filter(path => !pages.includes(path))).toEqual([]);
});

test.each([
    ["[`a`](../reference/limits.md#exams)", "[`a`](/reference/limits.md#exams)"],
    ["[risks](../../SECURITY.md)", "[risks](/SECURITY.md)"],
    ["[steps](#100---2027-01-03)", "[steps](#_100---2027-01-03)"],
    ["[steps](../../CHANGELOG.md#99c6034)", "[steps](/CHANGELOG.md#_99c6034)"],
    ["[the licence](../../LICENSE)", "the licence (`LICENSE`)"],
    ...[
        "![a](../pictures/studio-edit.png)",
        "[a](#b)",
        "[a](https://example.org/)",
        "`[a](b.pdf)`",
        "```\n`x` [a](b)\n```",
    ].map(same => [same, same]),
])("on the site, %j becomes %j", (written, shown) => {
    expect(linksForSite(written!, "docs/guides/class.md", manualSources())).toBe(shown);
});
