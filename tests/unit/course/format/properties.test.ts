/** What must hold for any course and any package. A failure names its seed, which gives the same input again. */
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { DrydockError } from "../../../../src/shared/errors";
import { checkKinds } from "../../../../src/course/checks/registry";
import { readPackage, writePackage } from "../../../../src/course/format/packaging/course-package";
import { asText } from "../../../../src/course/format/file-tree";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { draw } from "../../../../src/course/format/variables";
import { written } from "../../../../src/course/format/packaging/written-content";
import { inPage, PARSED, pathOf, realCourse, rename, savings, SMALL, spellings, type Files } from "./saved";

/** DRYDOCK_SEEDS=20 tries twenty times as many. */
const TIMES = Number(process.env.DRYDOCK_SEEDS ?? 1);

class Dice {
    #thrown = 0;
    constructor(private readonly seed: number) {}
    below(count: number): number {
        return draw(String(this.seed), String(this.#thrown++), count);
    }
    oneOf<T>(choices: readonly T[]): T {
        return choices[this.below(choices.length)]!;
    }
}

function property(name: string, seeds: number, holds: (dice: Dice) => void | Promise<void>): void {
    test(name, { timeout: 60_000 * TIMES }, async () => {
        for (let seed = 0; seed < seeds * TIMES; seed++)
            try {
                await holds(new Dice(seed));
            } catch (cause) {
                throw new Error(`It does not hold for the seed ${seed}.`, { cause });
            }
    });
}

const PIECES = [
    ..."[]{}:,-#&*!|>'\"%@`?\\\t\n\r\0\u00a0\ufeff“é",
    ...[
        "\n---\n",
        "\n## ",
        "{#a}",
        "{{a}}",
        "{passed}",
        "<!--",
        "-->",
        "```",
        "](a.pdf)",
        "<<: ",
        "#: save ",
        " <<EOF",
    ],
];
const VALUES = [
    "",
    "~",
    "[]",
    "{}",
    "1.10",
    "-1",
    "true",
    "constructor",
    "__proto__",
    "*a",
    "&a [*a]",
    "[[a]]",
    "{ a: }",
    "!!set { a }",
    "!!binary YQ==",
    "{ [a]: b }",
];

function damage(text: string, dice: Dice): string {
    const at = dice.below(text.length + 1);
    const lines = text.split("\n");
    const words = [...text.matchAll(/[\w./-]+|\[[^[\]\n]*\]|\{[^{}\n]*\}/g)];
    const word = words[dice.below(words.length || 1)] ?? { index: 0, 0: "" };
    const line = dice.below(lines.length);
    const otherValue = () => text.slice(0, word.index) + dice.oneOf(VALUES) + text.slice(word.index + word[0].length);
    return dice.oneOf([
        () => text.slice(0, at) + dice.oneOf(PIECES) + text.slice(at),
        () => text.slice(0, at) + text.slice(at + 1 + dice.below(20)),
        () => text.slice(0, at),
        () => lines.toSpliced(line, 1).join("\n"),
        () => lines.toSpliced(line, 0, dice.oneOf(lines)).join("\n"),
        otherValue,
        otherValue,
    ])();
}

function damagedCourse(dice: Dice): Files {
    const files = realCourse();
    for (let count = 1 + dice.below(3); count > 0; count--) {
        const path = pathOf(files, dice.oneOf([...PARSED, "lesson.md", "checks.yaml", "checks.yaml"]));
        files.set(path, damage(files.get(path) as string, dice));
    }
    if (dice.below(8) === 0) {
        const path = pathOf(files, dice.oneOf(PARSED));
        files.set(
            path,
            Buffer.from(files.get(path) as string).map(byte => (dice.below(40) === 0 ? dice.below(256) : byte)),
        );
    }
    return files;
}

property("a damaged course gives problems with a place, or a lesson that the page reads alike", 150, dice => {
    const files = damagedCourse(dice);
    const { problems, start } = packCourse(files, checkKinds);
    for (const { file, line, message, advice } of problems) {
        const lines = Buffer.from(files.get(file)!)
            .toString("latin1")
            .split(/\r\n?|\n/);
        expect(line).toBeGreaterThanOrEqual(1);
        expect(line).toBeLessThanOrEqual(lines.length + 1);
        expect(message && advice).toBeTruthy();
    }
    if (problems.some(({ note }) => !note)) return;
    expect(start.first).toBeDefined();
    if (start.first !== "images/small") return;
    const checksOf = (lesson: ReturnType<typeof inPage>) => lesson?.steps.map(step => [step.expect, step.solve]);
    expect(checksOf(inPage(files))).toEqual(checksOf(parseCourse(files, checkKinds).course.parts[0]!.lessons[0]));
});

property("any mix of ways to save and name the files gives the same course", 40, dice => {
    let files = realCourse();
    for (const name of PARSED) {
        const path = pathOf(files, name);
        files.set(path, dice.oneOf(Object.values(savings))(files.get(path) as string));
        files = rename(files, name, dice.oneOf(Object.values(spellings))(name));
    }
    const { course, problems } = parseCourse(files, checkKinds);
    expect(problems).toEqual([]);
    expect(course).toEqual(parseCourse(realCourse(), checkKinds).course);
});

property("a package gives back every byte of the files for the VM", 30, async dice => {
    const files = realCourse();
    for (let index = 0; index < 5; index++) {
        const bytes = Uint8Array.from({ length: dice.below(40) }, () => dice.below(dice.oneOf([128, 256])));
        const name = dice.oneOf(["a b", "ü", "__proto__", "Lesson.md", "lessons/a", "🚢"]);
        files.set(`${SMALL}/start/${index}/${name}`, asText(bytes) ?? bytes);
    }
    expect(new Map((await readPackage(new Blob([await writePackage(files)]))).files)).toEqual(files);
});

property("a damaged package is refused with a sentence, or can be read", 100, async dice => {
    const files = [...damagedCourse(dice)].map(([path, one]) => [path.slice("lessons/".length), written(one)] as const);
    const json = JSON.stringify({ format: "drydock-course", version: 1, files: Object.fromEntries(files) });
    const bytes = gzipSync(dice.below(2) === 0 ? damage(json, dice) : json);
    if (dice.below(6) === 0) bytes[dice.below(bytes.length)] = dice.below(256);
    const packed = new Blob([dice.below(10) === 0 ? bytes.subarray(0, dice.below(bytes.length)) : bytes]);
    const opened = await readPackage(packed).catch(
        (thrown: unknown) => void expect(thrown).toBeInstanceOf(DrydockError),
    );
    if (opened) packCourse(opened.files, checkKinds);
});
