import { msg, type Message } from "../../../../shared/i18n/message";
import { t } from "../../../../shared/i18n/translate";
import { explain } from "../../common/explain";
import type { Sandbox } from "../../sandbox";
import type * as Actions from "./actions";
import type { Picked } from "./picked";

export interface TransferProgress {
    label: Message;
    /** In files; `total` is 0 until they are counted. */
    done: number;
    total: number;
}

/** Files on their way between the student's computer and the workspace, one transfer at a time. */
export class Transfer {
    #progress = $state.raw<TransferProgress>();

    /** `parts`: of the lesson that is open. A transfer stays with the one in which it began. */
    constructor(
        private readonly sandbox: Pick<Sandbox, "giveWay">,
        private readonly parts: () => Omit<Actions.TransferParts, "onProgress">,
    ) {}

    /** undefined: nothing is on its way. */
    get progress(): TransferProgress | undefined {
        return this.#progress;
    }

    /** Files, folders, or one zip, which is extracted. `folder`: where loose files go. */
    async add(picked: readonly Picked[], folder = ""): Promise<void> {
        if (picked.length > 0)
            await this.#run(msg("Adding files"), (actions, parts) => actions.addPicked(parts, picked, folder));
    }

    download(): Promise<void> {
        return this.#run(msg("Creating the zip"), (actions, parts) => actions.download(parts));
    }

    async #run(label: Message, work: (actions: typeof Actions, parts: Actions.TransferParts) => Promise<void>) {
        const parts = this.parts();
        if (this.#progress)
            return parts.notices.say(
                t("{task} is not done yet. Try again after that.", { task: this.#progress.label }),
            );
        const onProgress = (done: number, total: number) => void (this.#progress = { label, done, total });
        onProgress(0, 0);
        try {
            const [actions] = await Promise.all([import("./actions"), this.sandbox.giveWay()]);
            await work(actions, { ...parts, onProgress });
        } catch (thrown) {
            explain(parts.notices, thrown);
        } finally {
            this.#progress = undefined;
        }
    }
}
