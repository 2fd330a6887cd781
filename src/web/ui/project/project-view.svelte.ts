/** "Run all tests", and what its last run found. */
import type { ShownRun } from "../../../course/project/results";
import type { ProjectFiles } from "../../../course/project/submitted-files";
import { readSelection, select, type Incoming } from "../../../course/workspace/transfer/incoming";
import { TOTAL_LIMIT, type Listing } from "../../../course/workspace/workspace";
import { profileStorage } from "../../../shared/browser/profile";
import { KeptValues } from "../../../shared/storage/saved-values";
import { msg } from "../../../shared/i18n/message";
import { explain } from "../common/explain";
import type { LessonView } from "../lesson/lesson-view.svelte";
import type { Notices } from "../common/notices.svelte";
import type { WorkbenchOptions } from "../workbench-options";
import { parseSavedRun, type SavedRun } from "./saved-run";

/** The part of the workbench that a run needs. */
interface Workbench {
    readonly lesson: LessonView;
    readonly notices: Notices;
    readonly testProject: WorkbenchOptions["testProject"];
    listFiles(): Promise<Listing>;
}

async function submittedFiles(listing: Listing): Promise<ProjectFiles> {
    const entries = listing.entries.flatMap(({ kind, path, size }): Incoming[] =>
        kind === "file" ? [{ kind, path, size, read: () => listing.read(path, TOTAL_LIMIT) }] : [],
    );
    return readSelection(await select(entries, msg("The workspace")));
}

export class ProjectView {
    /** `item`: undefined while the VM starts. */
    running = $state.raw<{ item: string | undefined; items: ShownRun["items"]; stop: () => void }>();
    #last = $state.raw<SavedRun>();
    readonly #kept: KeptValues;
    readonly #key: string;

    constructor(
        private readonly workbench: Workbench,
        private readonly view: LessonView,
    ) {
        this.#kept = new KeptValues(profileStorage, error => explain(workbench.notices, error));
        this.#key = `drydock.project-run.${view.lesson.id}`;
        this.#last = this.#kept.read(this.#key, "last run of the tests", parseSavedRun);
    }

    /** undefined after a reset or a new version, which the progress shows. */
    get last(): SavedRun | undefined {
        const [last, { view }] = [this.#last, this];
        const agrees = (id: string): boolean =>
            (last?.items[id]?.status === "passed") === (view.step(id).kind === "passed");
        return last?.version === view.lesson.version && view.lesson.steps.every(({ id }) => agrees(id))
            ? last
            : undefined;
    }

    async runAll(): Promise<void> {
        if (this.running) return;
        const { workbench, view } = this;
        const stopped = new AbortController();
        const stop = (): void => stopped.abort();
        this.running = { item: undefined, items: {}, stop };
        try {
            const files = await submittedFiles(await workbench.listFiles());
            const run = await workbench.testProject!(view.lesson, files, {
                signal: stopped.signal,
                onItem: ({ id }, items) => (this.running = { item: id, items, stop }),
            });
            if (stopped.signal.aborted) return;
            this.#last = { ...run, version: view.lesson.version, at: Date.now() };
            this.#kept.write(this.#key, JSON.stringify(this.#last));
            view.takeRun(Object.keys(run.items).filter(id => run.items[id]!.status === "passed"));
        } catch (thrown) {
            if (!stopped.signal.aborted) explain(workbench.notices, thrown);
        } finally {
            this.running = undefined;
        }
    }
}

const views = new WeakMap<LessonView, ProjectView>();

/** That of the open lesson. A run continues while another lesson is shown. */
export function projectViewOf(workbench: Workbench): ProjectView {
    const view = views.get(workbench.lesson) ?? new ProjectView(workbench, workbench.lesson);
    views.set(workbench.lesson, view);
    return view;
}
