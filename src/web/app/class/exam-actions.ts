import type { Sync, SyncParts } from "../../../classroom/api/sync/sync";
import { DrydockError, textOf } from "../../../shared/errors";
import { msg, sentences } from "../../../shared/i18n/message";
import type { ExamActions } from "../../ui/class/classroom";
import type { Presence } from "./presence";

export interface ExamParts extends Pick<SyncParts, "client"> {
    /** Stores what has been typed. Rejects if some of it would be lost. */
    save(): Promise<void>;
}

export function examActions({ client, save }: ExamParts, sync: Sync, presence: Presence): ExamActions {
    async function send(): Promise<void> {
        // saving also waits for a checkpoint, which may take until after the deadline
        await Promise.all([sync.sendAll(), save()]);
        await sync.sendAll();
    }
    return {
        send,
        start: async exam => presence.adopt((await client.call("exam/start", { exam })).view),
        async finish(exam) {
            await send();
            const { blocked } = sync.state;
            if (blocked)
                throw new DrydockError(
                    blocked.code,
                    sentences(msg("Your latest work is not saved yet, so the exam is still running."), textOf(blocked)),
                    msg("Try again, or tell your instructor."),
                    { cause: blocked },
                );
            presence.adopt((await client.call("exam/finish", { exam })).view);
        },
        results: async exam => (await client.call("exam/results", { exam })).results,
    };
}
