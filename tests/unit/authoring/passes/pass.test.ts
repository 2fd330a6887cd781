import { appendFileSync, cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { guestSources } from "../../../../src/authoring/passes/guest-sources";
import { currentPass } from "../../../../src/authoring/passes/pass";
import { solvedPart } from "../../../../src/authoring/passes/solved-part";
import { root } from "../../../../src/host/project";
import { parseCourse } from "../../../../src/lesson/parse";
import { checksYaml, course, kinds, lessonMd, solveSh } from "../../lesson/fixture";

const folder = "lessons/02-images/01-small";
const small = (change: Record<string, string> = {}) =>
    parseCourse(
        new Map([...course(), ...Object.entries(change).map(([name, text]) => [`${folder}/${name}`, text] as const)]),
        kinds,
    ).course.parts[0]!.lessons[0]!;
const before = solvedPart(small());

test("prose, titles, hints and reasons do not matter", () => {
    const [write, ...others] = small().steps;
    const explained = (explain: string) =>
        solvedPart({ ...small(), steps: [{ ...write!, expect: [{ kind: "answer", spec: { explain } }] }, ...others] });
    expect(explained("Look again.")).toBe(explained("Count them."));
    expect(
        solvedPart(small({ "lesson.md": lessonMd.replace("Welcome.", "Good morning.").replace("A small", "A") })),
    ).toBe(before);
    expect(solvedPart(small({ "checks.yaml": checksYaml.replace("hints: [one,", "hints: [first,") }))).toBe(before);
});

test.each<[string, Record<string, string>]>([
    ["the solution's commands", { "solve.sh": solveSh.replace("-t small .", "-t small  .") }],
    ["the solution's files", { "solution/app.py": 'print("hello") # again\n' }],
    ["the start files", { "start/other.py": "" }],
    ["the checks", { "checks.yaml": checksYaml.replace("contains: hello", "contains: hell") }],
    ["the required images", { "lesson.md": lessonMd.replace('["busybox:latest"]', "[]") }],
])("%s matter", (_what, change) => expect(solvedPart(small(change))).not.toBe(before));

test("the order in which the file system lists files does not matter", () => {
    const files = { "start/one.txt": "1", "start/two.txt": "2" };
    const reversed = Object.fromEntries(Object.entries(files).reverse());
    expect(solvedPart(small(files))).toBe(solvedPart(small(reversed)));
});

test("the alternatives that a step accepts matter", () => {
    const [write, ...others] = small().steps;
    const accepting = (line: string) =>
        solvedPart({ ...small(), steps: [{ ...write!, accepts: [{ name: "other", run: [line] }] }, ...others] });
    expect(accepting("docker ps")).not.toBe(accepting("docker container ls"));
});

test("each part of the guest has its own hash, wherever the files are", async () => {
    const copy = mkdtempSync(join(tmpdir(), "drydock-guest-"));
    onTestFinished(() => rmSync(copy, { recursive: true }));
    for (const name of ["agent", "kernel.config", "rootfs", "runtime"])
        cpSync(join(root, "vm-images", name), join(copy, name), { recursive: true, verbatimSymlinks: true });
    const changedBy = async (path: string): Promise<string[]> => {
        const earlier = await guestSources(copy);
        appendFileSync(join(copy, path), "more\n");
        return Object.entries(await guestSources(copy)).flatMap(([name, hash]) => (earlier[name] === hash ? [] : name));
    };
    expect(await guestSources(copy)).toEqual(await guestSources());
    expect(await changedBy("agent/main.go")).toEqual(["agent"]);
    expect(await changedBy("agent/link_test.go")).toEqual([]);
    expect(await changedBy("kernel.config")).toEqual(["kernel"]);
    expect(await changedBy("rootfs/etc/hosts")).toEqual(["rootfs"]);
    expect(await changedBy("runtime/shim.c")).toEqual(["runtime"]);
});

test("the project's own sources give the same hashes each time, one for each pack and kind", async () => {
    const [first, second] = [await currentPass(), await currentPass()];
    const lesson = { ...small(), requires: { ...small().requires, images: ["memcached:1.6", "busybox:latest"] } };
    const pass = first(lesson);
    expect(second(lesson)).toEqual(pass);
    expect(Object.keys(pass.packs)).toEqual(["alpine-like", "core", "memcached"]);
    expect(Object.keys(pass.checks)).toEqual(["answer", "file", "image"]);
    const hashes = [pass.lesson, pass.runner, ...[pass.guest, pass.packs, pass.checks].flatMap(Object.values<string>)];
    expect(hashes.every(hash => /^[0-9a-f]{16}$/.test(hash))).toBe(true);
    expect(new Set(hashes).size).toBe(hashes.length);
});
