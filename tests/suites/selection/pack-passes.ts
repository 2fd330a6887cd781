/** pack-passes.json: for each test file with `@tests-packs` or `@cached`, hashes of what it last passed with. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { DrydockError } from "../../../src/base/errors";
import { withNeeds } from "../../../src/image-builder/packs/list";
import { hashOf } from "../../../src/image-builder/workshop/stage";
import { Dependencies } from "./dependencies";
import { hasRecordedPass, type TestFile } from "./test-files";

const FILE = join(import.meta.dirname, "../pack-passes.json");

const passSchema = v.object({ test: v.string(), packs: v.record(v.string(), v.string()) });
const schema = v.object({ format: v.literal(1), files: v.record(v.string(), passSchema) });

export type PackPass = v.InferOutput<typeof passSchema>;

export interface PassSources {
    /** As `packKeys` gives them. */
    keys: ReadonlyMap<string, string>;
    testFiles: readonly TestFile[];
    files: readonly string[];
    read(path: string): string;
}

/**
 * Returns a function from a test file to what its record would hold now. A file counts with the modules in tests/ that it
 * imports, except those that the core's tests exercise on every run. With `@cached`, it counts with all that it loads or
 * names, the product's source and the lockfile included.
 */
export function currentPackPass({ keys, testFiles, files, read }: PassSources): (file: TestFile) => PackPass {
    const graph = new Dependencies(
        files.filter(path => path.startsWith("tests/")),
        read,
    );
    const whole = new Dependencies(files, read);
    const always = testFiles.filter(file => !hasRecordedPass(file) && ["machine", "e2e"].includes(file.project));
    const shared = graph.closure(
        always.map(({ path }) => path),
        ["imports"],
    );
    const sourcesOf = ({ path, cached }: TestFile): string[] => {
        if (!cached) return [...graph.closure([path], ["imports"])].filter(one => !shared.has(one));
        const reached = [...whole.closure([path], ["imports", "named"]), "package-lock.json"];
        return files.filter(file => reached.some(one => `${file}/`.startsWith(`${one}/`)));
    };
    return file => {
        const own = sourcesOf(file).sort();
        const names = withNeeds(file.cached ? [...file.uses, ...file.tests] : file.tests).sort();
        return {
            test: hashOf(...own.map(read)).slice(0, 16),
            packs: Object.fromEntries(names.map(name => [name, keys.get(name) ?? "none"])),
        };
    };
}

export const isValid = (recorded: PackPass | undefined, current: PackPass): boolean =>
    recorded?.test === current.test &&
    Object.entries(current.packs).every(([name, key]) => recorded.packs[name] === key);

/** By the test file's path. Throws "test.unreadable-passes". */
export function readPackPasses(file = FILE): Record<string, PackPass> {
    if (!existsSync(file)) return {};
    try {
        return v.parse(schema, JSON.parse(readFileSync(file, "utf8"))).files;
    } catch (thrown) {
        throw new DrydockError(
            "test.unreadable-passes",
            `${file} cannot be read.`,
            "Restore it from version control. Or delete it: then all packs are tested again.",
            { cause: thrown },
        );
    }
}

/** Writes the pass of one test file, or removes it (undefined). The others stay. */
export function recordPackPass(path: string, pass: PackPass | undefined, file = FILE): void {
    const { [path]: _before, ...others } = readPackPasses(file);
    const entries = Object.entries(pass ? { ...others, [path]: pass } : others);
    entries.sort(([one], [other]) => (one < other ? -1 : 1));
    writeFileSync(file, `${JSON.stringify({ format: 1, files: Object.fromEntries(entries) }, undefined, 4)}\n`);
}
