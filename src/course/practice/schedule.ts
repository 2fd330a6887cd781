/** What to review when. Nothing of the schedule is stored: FSRS replays each card's attempts. */
import { createEmptyCard, fsrs, Rating, type Grade } from "ts-fsrs";
import { cardKey, mergeHistory, type Outcome, type PracticeEntry } from "./history";

const DAY = 86_400_000;

/** Intervals are whole days, since students come back once a day at most. A course is over within a year. */
const scheduler = fsrs({ enable_short_term: false, enable_fuzz: false, maximum_interval: 365 });

const GRADES: Record<Outcome, Grade> = { passed: Rating.Good, helped: Rating.Hard, failed: Rating.Again };

export interface CardState {
    /** The local midnight from which it is due, so that an evening's mistake comes back the next morning. */
    due: number;
    /** The estimated chance that the student still knows it, from 0 to 1. */
    recall: number;
    /** The latest attempt failed. */
    missed: boolean;
}

/** By `cardKey`. `now`: milliseconds since 1970. */
export function replay(history: readonly PracticeEntry[], now: number): Map<string, CardState> {
    const attempts = new Map<string, PracticeEntry[]>();
    for (const entry of mergeHistory(history)) {
        // an attempt from a computer whose clock was far ahead would hide its card until that date
        if (entry.at > now + DAY) continue;
        attempts.set(cardKey(entry), [...(attempts.get(cardKey(entry)) ?? []), entry]);
    }
    return new Map([...attempts].map(([key, entries]) => [key, stateAfter(entries, now)]));
}

function stateAfter(entries: readonly PracticeEntry[], now: number): CardState {
    let card = createEmptyCard(entries[0]!.at);
    for (const { at, outcome } of entries) card = scheduler.next(card, at, GRADES[outcome]).card;
    const latest = entries.at(-1)!;
    const missed = latest.outcome === "failed";
    return {
        // FSRS would wait for days after a mistake on a card that was well known
        due: missed ? new Date(latest.at).setHours(24, 0, 0, 0) : new Date(card.due).setHours(0, 0, 0, 0),
        recall: scheduler.get_retrievability(card, Math.max(now, latest.at), false),
        missed,
    };
}

export interface Candidate<T> {
    item: T;
    /** undefined: never practised. */
    state: CardState | undefined;
    /** It counts until the first attempt in practice. */
    missedInLesson?: boolean;
}

export interface Due<T> {
    item: T;
    /** The student got it wrong last time. */
    missed: boolean;
}

/** Those that are due: mistakes first, then what is most likely forgotten, then new ones in the given order. */
export function dueOf<T>(candidates: readonly Candidate<T>[], now: number): Due<T>[] {
    const NEW = 2; // above any chance of recall
    return candidates
        .filter(({ state }) => !state || state.due <= now)
        .map(({ item, state, missedInLesson = false }) => ({
            item,
            missed: state?.missed ?? missedInLesson,
            recall: state?.recall ?? NEW,
        }))
        .sort((one, other) => Number(other.missed) - Number(one.missed) || one.recall - other.recall)
        .map(({ item, missed }) => ({ item, missed }));
}
