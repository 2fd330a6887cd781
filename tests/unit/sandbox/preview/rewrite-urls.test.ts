import { expect, test } from "vitest";
import { rewriteCss, rewriteSrcset } from "../../../../src/sandbox/preview/runner/sandboxed/rewrite-urls";

const replace = async (reference: string, isImport: boolean) =>
    reference.startsWith("data:") ? undefined : `${isImport ? "sheet" : "file"}:${reference}`;

test.each([
    ["a { b: URL( x.png ), url('y (1).png') }", `a { b: url("file:x.png"), url("file:y (1).png") }`],
    [String.raw`a { b: url(x\ \31 .png) }`, `a { b: url("file:x 1.png") }`],
    [`@import"a.css" print; @import url(b.css);`, `@import url("sheet:a.css") print; @import url("sheet:b.css");`],
])("CSS: %s", async (css, rewritten) => expect(await rewriteCss(css, replace)).toBe(rewritten));

test.each([`/* url(a) */ a::after { content: "url(b)" }`, `a { b: url("data:image/svg+xml,<a fill='url(c)'/>") }`])(
    "CSS without an address to load: %s",
    async css => expect(await rewriteCss(css, replace)).toBe(css),
);

test("srcset, with commas inside an address", async () => {
    expect(await rewriteSrcset("a.png, b,c.png 2x,data:image/png;base64,AA 3x, d.png", replace)).toBe(
        "file:a.png, file:b,c.png 2x,data:image/png;base64,AA 3x, file:d.png",
    );
});
