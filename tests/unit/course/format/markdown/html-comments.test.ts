import { expect, test } from "vitest";
import { renderMarkdown, uncommented } from "../../../../../src/course/format/markdown/markdown";
import { parseCourse } from "../../../../../src/course/format/parse/parse";
import { broken, course, kinds } from "../fixture";

test.each([
    ["a line of its own", "a\n\n<!-- x -->\n\nb", "a\n\n\nb"],
    ["in a sentence", "a <!-- x --> b<!--y-->c", "a bc"],
    ["at the end of a line, where two spaces would break it", "a  <!-- x -->\nb", "a\nb"],
    ["in front of spaces that would begin code", "<!-- x -->     b", "b"],
    ["between the rows of a table", "| a |\n| - |\n<!-- x -->\n| b |", "| a |\n| - |\n| b |"],
    ["in a list and a quotation", "- a\n  <!-- x -->\n- b\n\n> c <!-- y\n> z -->", "- a\n- b\n\n> c"],
    ["over paragraphs, from within one", "a <!-- x\n\ny --> b", "a b"],
    ["around a heading and a fence", "<!--\n## X {#x}\n```\ny\n```\n-->\nb", "b"],
    ["with an open fence, before another", "<!--\n```\n-->\na <!-- x -->", "a"],
    ["with a backtick, before another", "<!-- ` --> a <!-- x --> `b`", "a `b`"],
    ["with an opener inside, before code", "<!-- a <!-- b --> `<!-- c -->` <!-- d -->", "`<!-- c -->`"],
    ["after an opener in code", "`<!--` a <!-- x --> b", "`<!--` a b"],
    ["in a picture's text", "![a <!-- x -->](p.png)", "![a ](p.png)"],
    ["empty", "a<!-->b<!---->c", "abc"],
    ["with Windows line ends", "a\r\n<!-- x -->\r\nb", "a\r\nb"],
])("a comment is removed: %s", (_name, markdown, text) => {
    expect(uncommented(markdown).text).toBe(text);
});

test.each([
    "`<!-- x -->` and `` ` <!-- y --> ``",
    "```html\n<!-- x -->\n```",
    "- a\n\n  ~~~\n  <!-- x -->\n  ~~~",
    "a\n\n    <!-- x -->",
    "\\<!-- x -->",
    "a comment begins with <!-- and goes on",
])("%j stays", markdown => {
    expect(uncommented(markdown).text).toBe(markdown);
    expect(renderMarkdown(markdown)).toContain("&lt;!--");
});

test("no comment is rendered", () => {
    expect(renderMarkdown("a <!-- the answer is 80 -->")).toBe("<p>a</p>\n");
});

test("a step, a link and a block in a comment are not part of the lesson", () => {
    const draft = "<!--\n## Draft {#draft}\n[gone](file:gone.py)\n```bash run\nls\n```\n-->\n## Build it";
    expect(parseCourse(broken("lesson.md", "## Build it", draft), kinds)).toEqual(parseCourse(course(), kinds));
});

test("problems keep their lines, and other HTML gets a note", () => {
    const text =
        "<!-- a\nb -->\nc <!-- d\ne --> f\n\nPress <kbd>Enter</kbd>.\n\n[g](#gone) <name> `<br>` \\<br>\n\nWelcome.";
    const { problems } = parseCourse(broken("lesson.md", "Welcome.", text), kinds);
    expect(problems.map(({ line, code, note }) => [line, code, note])).toEqual([
        [17, "lesson.html", true],
        [19, "lesson.dead-link", undefined],
    ]);
});
