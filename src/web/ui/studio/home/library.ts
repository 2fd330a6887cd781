/** The drafts of this browser, and the ways to begin one. */
import { diskFolder } from "../../../../authoring/studio/drafts/disk-folder";
import { changesOf } from "../../../../authoring/studio/drafts/draft";
import { noCourse } from "../../../../authoring/studio/drafts/find-course";
import type { Imported } from "../../../../authoring/studio/drafts/import-course";
import { aboutCourse, lessonsIn } from "../../../../authoring/studio/lessons/outline";
import { DrydockError, isAbort } from "../../../../shared/errors";
import type { DraftFiles, DraftRecord, SavedDrafts } from "../../../../shared/storage/saved-drafts";
import { addressOfDraft } from "../address";
import { secureContext } from "../../../../shared/browser/secure-context";

const WRITE = { mode: "readwrite" } as const;

/** Only Chromium's browsers have these, and only in a secure context. */
type Permitted = Partial<
    Record<"queryPermission" | "requestPermission", (how: typeof WRITE) => Promise<PermissionState>>
>;

export const canEditFolders = (): boolean => secureContext.pickFolder !== undefined;

export const mayUse = async (folder: FileSystemDirectoryHandle): Promise<boolean> =>
    (await (folder as Permitted).queryPermission?.(WRITE)) === "granted";

interface LibraryParts {
    /** `id`: of a lesson, within the page. */
    copy(id: string): Promise<Imported>;
    /** Removes its checkpoints and its trash. */
    cleanUp(draft: string): Promise<void>;
}

export class Library {
    constructor(
        readonly saved: SavedDrafts,
        readonly parts: LibraryParts,
    ) {}

    /** Resolves to the new draft's id. */
    add(files: DraftFiles, folder?: FileSystemDirectoryHandle): Promise<string> {
        const title = aboutCourse(files)?.title ?? "Untitled course";
        return this.saved.add({ title, savedAt: Date.now(), folder }, folder ? new Map() : files);
    }

    async open({ id, folder }: Pick<DraftRecord, "id" | "folder">): Promise<void> {
        if (folder && (await (folder as Permitted).requestPermission?.(WRITE)) !== "granted")
            throw new DrydockError(
                "draft.no-permission",
                `The browser does not let this page edit the folder ${folder.name}.`,
                "Open it again, and allow editing.",
            );
        location.assign(addressOfDraft(id));
    }

    /** Asks for a folder, and opens the course in it. `course`: a new one to write there first. */
    async openFolder(course?: DraftFiles): Promise<void> {
        const folder = await secureContext.pickFolder!(WRITE).catch((thrown: unknown) => {
            if (!isAbort(thrown)) throw thrown;
        });
        if (!folder) return;
        const store = diskFolder(folder);
        const files = await store.read();
        const hasCourse = aboutCourse(files) !== undefined || lessonsIn(files).length > 0;
        if (course && hasCourse)
            throw new DrydockError(
                "new.exists",
                `The folder ${folder.name} already contains a course.`,
                "Choose another folder. Nothing has changed.",
            );
        if (course) await store.commit(changesOf(new Map(), course));
        else if (!hasCourse) throw noCourse();
        for (const known of await this.saved.list())
            if (await known.folder?.isSameEntry(folder)) return this.open(known);
        await this.open({ id: await this.add(course ?? files, folder) });
    }

    async remove(id: string): Promise<void> {
        await this.saved.remove(id);
        await this.parts.cleanUp(id);
    }
}
