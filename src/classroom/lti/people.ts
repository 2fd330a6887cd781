/** A person as launches and rosters describe them. */
import * as v from "valibot";
import { personName } from "../api/fields";
import { LIMITS } from "../api/limits";

/** "designer": may add links, and sees no student. "observer": may do neither. */
export type Role = "instructor" | "assistant" | "student" | "designer" | "observer";

export interface Person {
    /** The platform's id. */
    user: string;
    /** undefined if the platform shares none. */
    name: string | undefined;
    role: Role;
}

const VOCABULARY = "http://purl.imsglobal.org/vocab/lis/v2/";

/** Only roles in the course open the board: who teaches at the institution may be a student here. */
export function roleOf(roles: readonly string[]): Role {
    const names = roles.map(role => (/^\w+$/.test(role) ? `${VOCABULARY}membership#${role}` : role));
    const has = (...wanted: string[]): boolean =>
        wanted.some(start => names.some(name => name.startsWith(VOCABULARY + start)));
    const teaches = has("membership#Instructor", "membership#Administrator");
    // Open edX calls a student who moderates the forum both learner and teaching assistant.
    if (!teaches && has("membership#Learner", "membership/Learner#")) return "student";
    // A sub-role comes with its principal role, so it is looked at first.
    if (has("membership/Instructor#TeachingAssistant", "membership/Instructor#Grader")) return "assistant";
    if (teaches || has("membership/Instructor#")) return "instructor";
    return has("membership#ContentDeveloper", "institution/person#Administrator", "system/person#Administrator")
        ? "designer"
        : "observer";
}

/** Some platforms send ids as numbers. */
export const identifier = v.pipe(
    v.union([v.string(), v.pipe(v.number(), v.safeInteger())]),
    v.transform(String),
    v.nonEmpty(),
    v.maxLength(500),
);

/** A name or a title. A long one is cut and an unusable one dropped, since neither should stop a launch. */
export const label = v.fallback(
    v.optional(
        v.pipe(
            v.string(),
            v.transform(text => text.slice(0, LIMITS.name)),
            personName,
        ),
    ),
    undefined,
);

export const nameFields = { name: label, given_name: label, family_name: label };

export const nameOf = (fields: Partial<Record<keyof typeof nameFields, string>>): string | undefined =>
    fields.name ?? v.parse(label, [fields.given_name, fields.family_name].join(" "));
