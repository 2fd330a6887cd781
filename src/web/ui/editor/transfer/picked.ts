/** What the browser hands over after a drop or a file dialog, as entries. */
import { DrydockError } from "../../../../shared/errors";
import { msg } from "../../../../shared/i18n/message";
import { isWanted, type Incoming } from "../../../../course/workspace/transfer/incoming";

/** A dropped folder is an entry. The files of a chosen folder come as a list, each with its path. */
export type Picked = File | FileSystemEntry;

/** Does not look into folders that are left out anyway. */
export async function* entriesOf(picked: readonly Picked[], above = ""): AsyncGenerator<Incoming> {
    for (const one of picked) {
        const path = above + (one instanceof File ? one.webkitRelativePath || one.name : one.name);
        if (one instanceof File) yield fileAt(path, one);
        else if (one.isFile) {
            const entry = one as FileSystemFileEntry;
            yield fileAt(path, await readable(path, new Promise<File>((done, fail) => entry.file(done, fail))));
        } else {
            yield { kind: "folder", path };
            if (!isWanted(one.name) && one.name !== ".git") continue;
            const reader = (one as FileSystemDirectoryEntry).createReader();
            const next = () => new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail));
            // Chromium gives 100 entries at a time
            for (let some; (some = await readable(path, next())).length > 0;) yield* entriesOf(some, `${path}/`);
        }
    }
}

const fileAt = (path: string, file: File): Incoming => ({
    kind: "file",
    path,
    size: file.size,
    read: async () => new Uint8Array(await readable(path, file.arrayBuffer())),
});

const readable = <T>(path: string, reading: Promise<T>): Promise<T> =>
    reading.catch((cause: unknown) => {
        throw new DrydockError(
            "transfer.unreadable",
            msg('The browser could not read "{path}".', { path }),
            msg(
                "Nothing was added. Check that it is not a link and that you may read it, or add the project as a zip.",
            ),
            { cause },
        );
    });
