/** The page in an opened link's profile: the first time, it takes in what the link has brought. */
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";
import type { Readable } from "../../../shared/state/store";
import { openedLinks } from "../../../shared/storage/opened-links";
import { isPlayground } from "../../../course/format/lesson-address";
import { add, type NewFile } from "../../../course/workspace/transfer/add-files";
import { FILE_LIMIT, type Workspace } from "../../../course/workspace/workspace";
import { explain } from "../../ui/common/explain";
import { LONG_SHOWN_MILLISECONDS } from "../../ui/common/notices.svelte";
import { reached } from "../../ui/common/reached";
import { someNames } from "../../ui/links/words";
import type { SandboxState } from "../../ui/sandbox";
import type { Workbench } from "../../ui/workbench.svelte";
import type { MachineKeeper } from "../checkpoints/checkpoint-saver";
import type { OpenedCourses } from "../courses/opened-courses";
import type { LessonChanges } from "../lesson/lesson-changes";
import type { LessonInHand } from "../lesson/open-lesson";
import { heldLink, holdLink, releaseLink, type PendingLink } from "./pending-link";

export interface LinkPage {
    changes: Pick<LessonChanges, "present" | "state">;
    workbench: Pick<Workbench, "run"> & {
        editor: Pick<Workbench["editor"], "show">;
        notices: Pick<Workbench["notices"], "say" | "problem">;
    };
    session: Readable<SandboxState>;
    keeper: Pick<MachineKeeper, "flush" | "unsaved"> | undefined;
}

type WorkspaceLink = Exclude<PendingLink, { course: Blob }>;

/** What the editor shows first, if the link has it. */
const MAIN_FILES = [/^(docker-)?compose\.ya?ml$/, /^Dockerfile$/, /^README(\.md)?$/i];

export class LinkTab {
    private constructor(
        private readonly id: string,
        private readonly pending: PendingLink | undefined,
    ) {}

    /** Rejects with "link.not-here". */
    static async open(id: string, courses: Pick<OpenedCourses, "add">): Promise<LinkTab> {
        if (!openedLinks().some(link => link.id === id))
            throw new DrydockError(
                "link.not-here",
                msg("This address works only in the browser that opened the link, until it is removed there."),
                msg("Open the original link, or ask its sender to press Share for a new one."),
            );
        const pending = await heldLink(id);
        if (pending && "course" in pending) {
            await courses.add(pending.course);
            await releaseLink(id);
        }
        return new LinkTab(id, pending);
    }

    /**
     * Call it once the first lesson is shown. The link stays stored until the browser or a checkpoint has all of it, so a
     * reload at any moment continues where this page stopped. Never rejects.
     */
    async fill(page: LinkPage): Promise<void> {
        const { pending } = this;
        const { present } = page.changes;
        if (!pending || "course" in pending || !isPlayground(present.engine.state.lesson.id)) return;
        try {
            await this.#writeSmallFiles(pending, present.workspace, page.workbench);
            await playgroundReady(page, present);
            await this.#finishInVm(pending, present.workspace, page);
        } catch (thrown) {
            explain(page.workbench.notices, thrown);
        }
    }

    /** The editor shows these before there is a VM. */
    async #writeSmallFiles(link: WorkspaceLink, workspace: Workspace, page: LinkPage["workbench"]): Promise<void> {
        const { files, folders, leftOut } = link.workspace;
        const small = files.filter(file => !isLarge(file));
        if (!link.written) {
            await write(workspace, small, folders);
            // from here on, a reload does not replace the visitor's edits
            await holdLink(this.id, { ...link, written: true });
        }
        const paths = small.map(({ path }) => path).filter(path => workspace.contents().has(path));
        const [main] = MAIN_FILES.flatMap(name => paths.filter(path => name.test(path)));
        if (main) await page.editor.show(main, { quiet: true });
        if (leftOut.length > 0)
            page.notices.say(
                t("Left out: {files}.", { files: someNames(leftOut) }),
                undefined,
                LONG_SHOWN_MILLISECONDS,
            );
    }

    /** Adds the large files, which only a checkpoint can save. Then runs the command, once. */
    async #finishInVm(link: WorkspaceLink, workspace: Workspace, { keeper, workbench }: LinkPage): Promise<void> {
        const there = new Set(workspace.files.state.map(({ path }) => path));
        const missing = link.workspace.files.filter(file => isLarge(file) && !there.has(file.path));
        await write(workspace, missing, []);
        await keeper?.flush();
        if (keeper?.unsaved.length) await holdLink(this.id, { workspace: link.workspace, written: true });
        else await releaseLink(this.id);
        if (link.command !== undefined) await workbench.run(link.command);
    }
}

/** The browser does not store these, so they wait for the VM. */
const isLarge = ({ bytes }: NewFile): boolean => bytes.byteLength > FILE_LIMIT;

const write = (workspace: Workspace, files: NewFile[], folders: string[]): Promise<void> =>
    add(workspace, { files, folders, replaced: [], aside: "", into: "" }, () => undefined);

/** Resolves when the playground is on show in a guest that is set up. The visitor may be in a lesson meanwhile. */
async function playgroundReady({ changes, session }: LinkPage, playground: LessonInHand): Promise<void> {
    const isReady = (): boolean => session.state.kind === "ready" && session.state.docker;
    const isShown = (): boolean => changes.present === playground && changes.state.state.kind !== "going";
    do {
        await reached(changes.state, isShown);
        await reached(session, isReady);
        await playground.scenes.calm(); // a cluster's setup
    } while (!isReady() || !isShown());
}
