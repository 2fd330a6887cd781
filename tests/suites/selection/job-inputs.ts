/** Which of the project's files can change a job's result. In doubt a file counts: a needless run costs less than a wrong record. */
import type { Job } from "../job";
import { Dependencies, isSource } from "./dependencies";

const DOCS = /^(docs\/|[^/]+\.md$)/;
const LESSON = /^lessons\/[^/]+\/[^/]+\//;

/** How test code names the docs, as files or as the manual in the page. */
const NAMES_DOCS = /["'`/]docs\b|\.md\b|manual/i;

const isTestCode = (path: string): boolean => path.startsWith("tests/") && isSource(path);

export class JobInputs {
    readonly #graph: Dependencies;
    /** Test code that tests import. The rest is started by its path, so any job may use it. */
    readonly #imported: Set<string>;
    readonly #startedByPath: Set<string>;

    constructor(
        files: readonly string[],
        private readonly read: (path: string) => string,
    ) {
        const code = files.filter(isTestCode);
        this.#graph = new Dependencies(code, read);
        this.#imported = this.#graph.closure(
            code.filter(path => path.endsWith(".test.ts")),
            ["imports", "types"],
        );
        this.#startedByPath = this.#graph.closure(
            code.filter(path => !this.#imported.has(path)),
            ["imports"],
        );
    }

    /** All source counts for every job, because no import leads to the page, the image or a command that it starts. */
    of(job: Job): (path: string) => boolean {
        // a whole suite has the checks that read every file
        if (job.name === job.suite) return () => true;
        const own = this.#graph.closure("files" in job ? job.files.map(({ path }) => path) : [], ["imports"]);
        const readsDocs = [...own].some(path => NAMES_DOCS.test(this.read(path)));
        const lesson = "run" in job ? job.lesson : undefined;
        return path => {
            if (DOCS.test(path)) return readsDocs;
            if (lesson && LESSON.test(path)) return path.startsWith(`${lesson.folder}/`);
            if (!this.#imported.has(path)) return true;
            return own.has(path) || this.#startedByPath.has(path) || path.startsWith("tests/suites/");
        };
    }
}
