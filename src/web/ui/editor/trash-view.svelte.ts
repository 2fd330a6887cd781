/** Deleting, resetting and restoring files, with what the student is asked and told. */
import { msg, sentences } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import type { Loss, Trash, TrashItem, TrashOptions, TrashResult } from "../../../course/workspace/trash/trash";
import { explain } from "../common/explain";
import type { Notices } from "../common/notices.svelte";
import type { Question } from "../common/question.svelte";
import { Watched } from "../common/watched.svelte";
import { somePaths } from "./text";

export interface TrashParts {
    notices: Notices;
    question: Pick<Question, "ask">;
    /** Saves what has been typed, so that the trash gets it too. */
    saveAll(): Promise<void>;
}

const lossText = (loss: Loss): string =>
    loss.kind === "limit"
        ? t("The trash has no room for {paths}. If you continue, you can restore only the other files.", {
              paths: somePaths(loss.paths),
          })
        : translate(sentences(loss.error.texts.message, msg("If you continue, you cannot restore the files.")));

export class TrashView {
    readonly #items: Watched<readonly TrashItem[]>;

    constructor(
        private readonly trash: Trash,
        private readonly parts: TrashParts,
    ) {
        this.#items = new Watched(trash.items);
    }

    get items(): readonly TrashItem[] {
        return this.#items.state;
    }

    async remove(path: string): Promise<void> {
        await this.#run(
            t("Moved {path} to the trash.", { path }),
            options => this.trash.remove(path, options),
            t("Deleted {path}.", { path }),
        );
    }

    /** `done`: the notice afterwards. Resolves to false if it failed, or the student cancelled. */
    reset(done: string, starterOnly = false): Promise<boolean> {
        return this.#run(done, options => this.trash.reset({ ...options, starterOnly }));
    }

    async restore(id: string): Promise<void> {
        await this.#run(t("The files have been restored."), options => this.trash.restore(id, options));
    }

    /** Copies the file to the trash before `write` overwrites it. Resolves to whether it did. */
    overwrite(path: string, write: () => Promise<void>): Promise<boolean> {
        return this.#run(t("Saved {path}.", { path }), async options => {
            const result = await this.trash.backUp([path], options);
            await write();
            return result;
        });
    }

    async purge(id: string): Promise<void> {
        const sure = await this.parts.question.ask({
            title: t("Delete permanently?"),
            text: t("You cannot restore these files afterwards."),
            yes: t("Delete"),
            no: t("Cancel"),
            danger: true,
        });
        if (sure) await this.trash.purge(id).catch((thrown: unknown) => explain(this.parts.notices, thrown));
    }

    /** `final`: the notice if there is nothing to undo. */
    async #run(done: string, change: (options: TrashOptions) => Promise<TrashResult>, final = done): Promise<boolean> {
        const { notices, question } = this.parts;
        const confirm = (loss: Loss): Promise<boolean> =>
            question.ask({
                title: t("Continue without a copy?"),
                text: lossText(loss),
                yes: t("Continue"),
                no: t("Cancel"),
                danger: true,
            });
        try {
            await this.parts.saveAll();
            const { item, leftOut } = await change({ confirm });
            if (item) notices.say(done, { label: t("Undo"), run: () => void this.restore(item) });
            else notices.say(final);
            if (leftOut.length > 0)
                notices.problem(
                    t("In a challenge, links, modes and large files are not restored: {paths}.", {
                        paths: somePaths(leftOut),
                    }),
                    t("Create them in the terminal, so that your recording has them."),
                );
            return true;
        } catch (thrown) {
            explain(notices, thrown);
            return false;
        }
    }
}
