// @vitest-environment happy-dom
import { afterEach, expect, test, vi } from "vitest";
import { codeOf, FileMarkup } from "../../../../../src/web/embed/markup";
import { shellBlocks, warnAboutUnmarkedBlocks } from "../../../../../src/web/embed/shell-blocks";

function markup(html: string): HTMLElement {
    const holder = document.createElement("div");
    holder.innerHTML = html;
    return holder;
}

afterEach(() => vi.restoreAllMocks());

test.each([
    [
        "Docusaurus",
        '<pre><code><span class="token-line"><span>cd a</span><br></span><span class="token-line"><span>ls</span><br></span></code></pre>',
    ],
    [
        "Pygments with line numbers",
        '<pre><code><span class="linenos">1 </span>cd a\n<span class="linenos">2 </span>ls\n</code></pre>',
    ],
    [
        "reveal.js with line numbers",
        '<pre><code><table><tr><td class="hljs-ln-code">cd a</td></tr><tr><td class="hljs-ln-code">ls</td></tr></table></code></pre>',
    ],
])("a block of %s has its lines", (_name, html) => {
    const holder = markup(html);
    const before = holder.innerHTML;
    expect(codeOf(holder.firstElementChild!)).toBe("cd a\nls\n");
    expect(holder.innerHTML).toBe(before);
});

test("files survive a site that recreates inline scripts without their attributes", () => {
    const script = (path: string): string => `<script type="text/plain" data-file="${path}">// same</script>`;
    const holder = markup(`${script("a")}<pre data-file="b">two</pre>${script("c")}${script("removed")}`);
    const files = new FileMarkup(holder);
    files.remember();
    holder.lastElementChild!.remove();
    for (const old of holder.querySelectorAll("script"))
        old.replaceWith(Object.assign(document.createElement("script"), { textContent: old.textContent }));
    expect(files.read()).toEqual([
        ["a", "// same\n"],
        ["b", "two\n"],
        ["c", "// same\n"],
    ]);
});

test("a script that lost its attributes before embed.js came is reported", () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    expect(new FileMarkup(markup("<script>// a</script>")).read()).toEqual([]);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("<pre data-file>"));
});

const unmarked = (code: string): string => `<div class="highlight"><pre><span></span><code>${code}</code></pre></div>`;

test("without a language class, a Pygments block counts if it has a shell's prompt", () => {
    const page = markup(unmarked('<span class="gp">$ </span>ls') + unmarked('<span class="gp">&gt;&gt;&gt; </span>1'));
    expect(shellBlocks(page, "").map(codeOf)).toEqual(["$ ls\n"]);
    expect(shellBlocks(page, ".mine")).toEqual([]);
});

test("a page whose blocks name no language tells its author which setting is missing", () => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    expect(warnAboutUnmarkedBlocks(markup('<div class="language-yaml highlight"><pre>a: 1</pre></div>'))).toBe(false);
    expect(warnAboutUnmarkedBlocks(markup(unmarked("ls")))).toBe(true);
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("pygments_lang_class: true"));
});
