/** How the last attempt at a drill ended in this tab. It outlasts a reload, but not the tab. */
import * as v from "valibot";
import { entrySchema } from "../../../course/practice/history";
import { profileName } from "../../../shared/browser/profile";
import { KeptValues } from "../../../shared/storage/saved-values";

const schema = v.object({ outcome: entrySchema.entries.outcome, explanations: v.array(v.string()) });

export type EndedAttempt = v.InferOutput<typeof schema>;

const keyOf = (drill: string): string => profileName(`drydock.ended-drill:${drill}`);
const values = (): KeptValues => new KeptValues(() => sessionStorage);

export const readEndedAttempt = (drill: string): EndedAttempt | undefined =>
    values().read(keyOf(drill), "explanation of a drill", text => v.parse(schema, JSON.parse(text)));

export const saveEndedAttempt = (drill: string, attempt: EndedAttempt): void =>
    values().write(keyOf(drill), JSON.stringify(attempt));
