import init from "@astral-sh/ruff-wasm-web";
import wasm from "@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm?url&inline";
import { beforeAll, expect, test } from "vitest";
import { formatText } from "../../../../../src/web/ui/editor/formatters";
import { javascriptProblems } from "../../../../../src/web/ui/editor/programs/javascript";
import type { FindProblems } from "../../../../../src/web/ui/editor/programs/problem";
import { pythonProblems } from "../../../../../src/web/ui/editor/programs/ruff";

let python: FindProblems;
beforeAll(async () => {
    await init({ module_or_path: wasm });
    python = await pythonProblems();
});

/** Each as its kind and the text that it underlines, or its line for a syntax error. */
const found = (find: FindProblems, text: string) =>
    find(text).map(({ kind, startLineNumber: line, startColumn, endColumn }) =>
        kind === "syntax" ? line : text.split("\n")[line - 1]!.slice(startColumn - 1, endColumn - 1),
    );

test.each([
    ["import os\nprint(os.name, len([]), __name__)", []],
    ["print('🐳', nmae)", ["nmae"]],
    ["def f():\n    return later\nlater = 1", []],
    ["def f(a):\n    pass\nprint(a)", ["a"]],
    ["from flask import *\nFlask(__name__)", []],
    ["import os\r\nprint(sys)\r\n", ["sys"]],
    ["match 1:\n    case x:\n        print(f'{x!r:{x}}')", []],
    ["if True\n    pass", [1]],
    ["def f():\nreturn 1", [2]],
])("Python: %j", (text, wanted) => expect(found(python, text).slice(0, 1)).toEqual(wanted));

test.each([
    ["const fs = require('fs');\nconsole.log(fs, process.env, __dirname);\nreturn;", []],
    ["#!/usr/bin/env node\nimport os from 'node:os';\nawait fetch(os.name);", []],
    ["console.log('🐳', nmae);", ["nmae"]],
    ["require('fs');\nconsole.log(status);", ["status"]],
    ["alert(localStorage.x + location.href);", []],
    ["{ let a; }\na;", ["a"]],
    ["export default () => <App title={missing} />;", ["App", "missing"]],
    ["/* global $ */\nif (typeof Deno === 'undefined') $();", []],
    ["import a from 'a';\nconst b = {;", [2]],
    ["with (a) {}\n\nif (", [3]],
])("JavaScript: %j", (text, wanted) => expect(found(javascriptProblems, text)).toEqual(wanted));

test("Python is formatted, and a mistake is named by its line", async () => {
    const two = { tabSize: 2, insertSpaces: true };
    expect(await formatText("python", "if a:\n    b( 'c' )", two)).toBe('if a:\n  b("c")\n');
    await expect(formatText("python", "a = 1\nif (", two)).rejects.toThrow(/line 2/);
});
