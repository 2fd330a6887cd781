/** The practice history in a backup. It has a format of its own, so a history that cannot be read stops nothing else. */
import * as v from "valibot";
import { entrySchema, HISTORY_FORMAT } from "../../course/practice/history";
import type { HistoryStore } from "../../course/practice/saved-history";
import { asDrydockError, DrydockError } from "../../shared/errors";
import { msg, type Message } from "../../shared/i18n/message";

export interface RestoredPractice {
    /** How many attempts were added. */
    attempts: number;
    /** Why all or part of the history was not restored. */
    problem?: DrydockError;
}

const readableSchema = v.object({ format: v.literal(HISTORY_FORMAT), entries: v.array(v.unknown()) });
const newerSchema = v.object({ format: v.pipe(v.number(), v.gtValue(HISTORY_FORMAT)) });

/** undefined if the student has not practised. Rejects as the store does. */
export async function backUpPractice(history: Pick<HistoryStore, "all">): Promise<unknown> {
    const entries = await history.all();
    return entries.length > 0 ? { format: HISTORY_FORMAT, entries } : undefined;
}

/** Adds the readable attempts that this browser lacks. Never rejects. */
export async function restorePractice(
    practice: unknown,
    history: Pick<HistoryStore, "merge">,
): Promise<RestoredPractice> {
    if (v.is(newerSchema, practice))
        return {
            attempts: 0,
            problem: unreadable("newer", msg("A newer version of Drydock saved the practice history.")),
        };
    const listed = v.is(readableSchema, practice) ? practice.entries : undefined;
    const entries = listed?.filter(entry => v.is(entrySchema, entry)) ?? [];
    try {
        const attempts = await history.merge(entries);
        return entries.length === listed?.length
            ? { attempts }
            : {
                  attempts,
                  problem: unreadable("damaged", msg("Part of the practice history in the backup is damaged.")),
              };
    } catch (thrown) {
        const message = msg("The browser could not store the practice history.");
        return {
            attempts: 0,
            problem: asDrydockError(thrown, "backup.not-restored", message, msg("Restore the backup again.")),
        };
    }
}

const unreadable = (why: "damaged" | "newer", message: Message): DrydockError =>
    new DrydockError(`backup.practice-${why}`, message, msg("Everything readable is restored. Keep the backup file."));
