import { expect, test } from "vitest";
import { formatText } from "../../../../../src/web/ui/editor/formatters";

const two = { tabSize: 2, insertSpaces: true };

/** Python and shell are formatted by WebAssembly, which the end-to-end test has. */
test.each([
    ["yaml", "services:\n    web:   {image: a}\n", "services:\n  web: { image: a }\n"],
    ["json", '{"a":1,\n"b":[1,2]}', '{ "a": 1, "b": [1, 2] }\n'],
    ["javascript", "if(a){b()}", "if (a) {\n  b();\n}\n"],
    ["css", "a{b:c}", "a {\n  b: c;\n}\n"],
    ["html", "<p><b>a</b>\n</p><style>a{b:c}</style>", "<p><b>a</b></p>\n<style>\n  a {\n    b: c;\n  }\n</style>\n"],
    ["markdown", "# a\n* b", "# a\n\n- b\n"],
])("%s", async (language, text, formatted) => expect(await formatText(language, text, two)).toBe(formatted));

test("a mistake is named, and the text stays", async () => {
    await expect(formatText("javascript", "if (", two)).rejects.toMatchObject({
        code: "editor.not-formatted",
        message: expect.stringMatching(/^The file was not formatted, because it has a mistake: .+\(1:5\)\.$/) as string,
    });
});
