import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { checkSources, runnerSource } from "../../../../src/authoring/passes/check-sources";

const files = {
    "kinds/http/http.ts": 'import { words } from "../../words";\nexport const http = () => words;\n',
    "kinds/file/file.ts": 'import type { Spec } from "../../spec";\nexport const file = (spec: Spec) => spec.path;\n',
    "words.ts": 'export const words = "no answer";\n',
    "spec.ts": "export interface Spec {\n    path: string;\n}\n",
};

function hashes(change: Record<string, string> = {}): { http: string; file: string } {
    const folder = mkdtempSync(join(tmpdir(), "drydock-checks-"));
    for (const [name, text] of Object.entries({ ...files, ...change })) {
        mkdirSync(dirname(join(folder, name)), { recursive: true });
        writeFileSync(join(folder, name), text);
    }
    const hash = checkSources(folder);
    return { http: hash("http"), file: hash("file") };
}

const before = hashes();

test("a kind's hash changes with the code that it imports, and with no other", () => {
    const after = hashes({ "words.ts": 'export const words = "nothing answers";\n' });
    expect(after.http).not.toBe(before.http);
    expect(after.file).toBe(before.file);
});

test("types, comments and line breaks do not count", () => {
    expect(
        hashes({
            "kinds/http/http.ts": `/** Asks. */\nimport { words } from "../../words";\n// soon\n\nexport const http = (): string => words;\n`,
            "spec.ts": "export interface Spec {\n    path: string;\n    name?: string;\n}\n",
        }),
    ).toEqual(before);
});

test("the runner's hash covers the code that runs any check, and no check kind", () => {
    const runner = {
        "authoring/solve-run.ts": 'import "../engine/attempt";',
        "authoring/solve-target.ts": "",
        "authoring/prose/run.ts": "",
        "authoring/students/copied.ts": "",
        "lesson/solve-script.ts": "",
        "engine/attempt.ts": "",
        "checks/runner/run.ts": 'import "../registry";',
        "checks/registry.ts": 'import "./kinds/http/http";',
        "checks/kinds/http/http.ts": "",
    };
    const hashAfter = (changed?: string): string => {
        const src = mkdtempSync(join(tmpdir(), "drydock-runner-"));
        for (const [name, text] of Object.entries(runner)) {
            mkdirSync(dirname(join(src, name)), { recursive: true });
            writeFileSync(join(src, name), name === changed ? `${text}more();` : text);
        }
        return runnerSource(src);
    };
    expect(Object.keys(runner).filter(name => hashAfter(name) === hashAfter())).toEqual([
        "checks/registry.ts",
        "checks/kinds/http/http.ts",
    ]);
});
