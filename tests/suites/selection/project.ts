/** Everything that the selection decides by, read from the working tree. It needs no built image. */
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { packsOfLesson } from "../../../src/authoring/lesson-packs";
import { runsForAlternatives } from "../../../src/authoring/passes/due";
import type { Proof } from "../../../src/authoring/passes/pass";
import { PassRecords } from "../../../src/authoring/passes/records";
import { lessonFolders, readLessons } from "../../../src/authoring/read-lessons";
import { chooseLessons } from "../../../src/authoring/solve-choice";
import { callerPath } from "../../../src/host/caller-path";
import { root } from "../../../src/host/project";
import { packKeys } from "../../../src/image-builder/pipeline";
import { exemptScripts, isShellScript } from "../jobs/shell-scripts";
import type { TestOptions } from "../options";
import { changesOf, type Changes } from "./changes";
import { listFiles } from "./files";
import { changedPaths } from "./git";
import { currentPackPass, isValid, readPackPasses, recordPackPass } from "./pack-passes";
import { findTestFiles, hasRecordedPass, type TestFile } from "./test-files";

export interface TestEntry extends TestFile {
    /** Only for a file with `@tests-packs` or `@cached`. */
    pass?: { valid: boolean; record(passed: boolean): void };
}

export interface LessonEntry {
    id: string;
    /** From the project's root. */
    folder: string;
    packs: string[];
    /** It runs on hosts or on Kubernetes. */
    cluster?: boolean;
    /** How many runs try the solution and every accepted alternative. */
    runs: number;
    /** It has no valid recorded pass. */
    due: boolean;
    /** Records its pass, or removes it (undefined). */
    record(proof: Proof | undefined): void;
}

export interface Project {
    tests: TestEntry[];
    lessons: LessonEntry[];
    shellScripts: string[];
    /** Only with --changed. */
    changes: Changes | undefined;
    /** A path as it was typed, from the project's root. */
    pathOf(word: string): string;
}

const read = (path: string): string => readFileSync(join(root, path), "utf8");

/** Hashes are taken now, so an edit during the run does not get into a recorded pass. */
export async function readProject({ since, only }: Pick<TestOptions, "since" | "only">): Promise<Project> {
    const files = listFiles();
    const exempt = exemptScripts();
    return {
        changes: since === undefined ? undefined : changesOf(changedPaths(since), files, read),
        tests: await readTests(files),
        lessons: (only?.includes("solve") ?? true) ? await readLessonEntries() : [],
        shellScripts: files.filter(path => !exempt.includes(path) && isShellScript(path)),
        pathOf: word => relative(root, callerPath(word)),
    };
}

async function readTests(files: readonly string[]): Promise<TestEntry[]> {
    const testFiles = findTestFiles(files, read);
    const passOf = currentPackPass({ keys: await packKeys(), testFiles, files, read });
    const recorded = readPackPasses();
    return testFiles.map(file => {
        if (!hasRecordedPass(file)) return file;
        const current = passOf(file);
        const record = (passed: boolean): void => recordPackPass(file.path, passed ? current : undefined);
        return { ...file, pass: { valid: isValid(recorded[file.path], current), record } };
    });
}

async function readLessonEntries(): Promise<LessonEntry[]> {
    const [{ lessons }, records, files] = await Promise.all([chooseLessons([], []), PassRecords.open(), readLessons()]);
    return [...lessonFolders(files)].map(([id, folder]) => {
        const chosen = lessons.find(({ lesson }) => lesson.id === id);
        // it does not parse: its job fails with the reason
        if (!chosen) return { id, folder, packs: [], runs: 1, due: true, record: () => undefined };
        return {
            id,
            folder,
            packs: packsOfLesson(chosen.lesson),
            cluster: chosen.lesson.cluster !== undefined,
            runs: runsForAlternatives(chosen.lesson),
            due: records.dueOf(chosen).due,
            record: records.recorder(chosen),
        };
    });
}
