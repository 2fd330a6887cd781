/**
 * Starting a process and importing the code again takes longer than most unit tests, so their files share a process.
 * A file that replaces modules or changes the process gets its own. vite.config.ts loads this file directly.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix, sep } from "node:path";
import { resolveImport, scanImports } from "../../src/image/fingerprint/imports.ts";

/** Vitest's stubs and IndexedDB are not among these: tests/unit/web/ui/set-up.ts resets them before each file. */
const CHANGES_PROCESS =
    /\bvi\.(mock|doMock|resetModules)\(|\bprovideCatalog\(|\b(globalThis|process\.env)\.(?!indexedDB\b)\w+ = /;

/** These also run or count the timers of a polling loop that an earlier file has left behind. */
const NEEDS_ALL_TIMERS = /\bvi\.(runAllTimers|runOnlyPendingTimers|advanceTimersToNextTimer|getTimerCount)/;

export interface UnitGroups {
    /** They need a process each, for their own code or for a helper's in tests/. */
    isolated: string[];
    /** The others that have a DOM. They run together, because Vitest starts a process at each change of environment. */
    dom: string[];
}

/** Of the test files below `folder`. Paths are from `root`. */
export function unitGroups(root: string, folder: string): UnitGroups {
    const read = (path: string): string => readFileSync(`${root}/${path}`, "utf8");
    const isModule = (path: string): boolean => /^tests\/.*\.(ts|svelte)$/.test(path) && existsSync(`${root}/${path}`);
    function needsOwnProcess(test: string): boolean {
        const reached = new Set([test]);
        for (const path of reached) {
            const source = read(path);
            if (CHANGES_PROCESS.test(source) || NEEDS_ALL_TIMERS.test(source)) return true;
            for (const { specifier, typeOnly } of scanImports(source, path)) {
                const helper = resolveImport(path, specifier, isModule);
                if (helper && !typeOnly) reached.add(helper);
            }
        }
        return false;
    }
    const tests = readdirSync(`${root}/${folder}`, { recursive: true, encoding: "utf8" })
        .map(name => posix.join(folder, name.replaceAll(sep, "/")))
        .filter(path => path.endsWith(".test.ts"));
    const isolated = tests.filter(needsOwnProcess);
    return {
        isolated,
        dom: tests.filter(path => !isolated.includes(path) && read(path).includes("@vitest-environment happy-dom")),
    };
}
