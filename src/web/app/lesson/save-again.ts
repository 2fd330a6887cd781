/** The browser has removed what this site had stored, while the page is open: what the page still knows is stored anew. */
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import type { Engine } from "../../../course/runner/runner";
import type { Storage } from "../../../shared/storage/memory";
import type { Workspace } from "../../../course/workspace/workspace";
import type { MachineKeeper } from "../checkpoints/checkpoint-saver";

export interface SaveAgainParts {
    /** The lessons that have been opened since the page was loaded. */
    lessons: readonly { engine: Pick<Engine, "memory">; workspace: Pick<Workspace, "contents" | "saveAgain"> }[];
    storage: Pick<Storage, "progress" | "workspace">;
    keeper: Pick<MachineKeeper, "keepAgain"> | undefined;
    tell(error: DrydockError): void;
}

/** To be called when the browser has closed its database. If everything is still there, nothing happens. */
export async function saveAgain({ lessons, storage, keeper, tell }: SaveAgainParts): Promise<void> {
    if (await allStored(lessons, storage)) return;
    for (const { workspace } of lessons) workspace.saveAgain();
    keeper?.keepAgain();
    try {
        for (const { progress } of lessons.map(({ engine }) => engine.memory)) {
            // a record that is still there may be one that could not be read
            if ((await storage.progress.load(progress.lesson)) === undefined) await storage.progress.save(progress);
        }
        tell(cleared());
    } catch (thrown) {
        tell(notSavedAgain(thrown));
    }
}

async function allStored(
    lessons: SaveAgainParts["lessons"],
    { workspace: store }: SaveAgainParts["storage"],
): Promise<boolean> {
    try {
        for (const { engine, workspace } of lessons) {
            const stored = await store.load(engine.memory.progress.lesson);
            if (!stored || [...workspace.contents().keys()].some(path => !stored.has(path))) return false;
        }
        return true;
    } catch (thrown) {
        console.warn("Could not read this site's stored data.", thrown);
        return false;
    }
}

const cleared = () =>
    new DrydockError(
        "storage.cleared",
        msg("The browser has removed everything that this site had stored."),
        msg(
            "Continue working: your files and progress in this lesson are saved again, and a new checkpoint follows in a moment. Other lessons start afresh.",
        ),
    );

const notSavedAgain = (cause: unknown) =>
    new DrydockError(
        "storage.cleared",
        msg("The browser has removed everything that this site had stored, and does not let it store anything now."),
        msg("Keep this tab open: your work lasts as long as it does. Allow this site to store data, then save a file."),
        { cause },
    );
