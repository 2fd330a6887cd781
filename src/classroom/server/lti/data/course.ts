/** Which course of an LMS a class is, and the links in that course. Changes run inside `ClassDatabase.write`. */
import type { GradePolicy, LinkGrading } from "../../../api/lti";
import type { ClassDatabase } from "../../data/database";
import { notFound, refusal } from "../../refusal";

const LINKS = 500;

export interface CourseKey {
    issuer: string;
    clientId: string;
    deployment: string;
    context: string;
}

export interface Course extends CourseKey {
    rosterUrl: string | null;
    rosterReadAt: number | null;
    rosterProblem: string | null;
}

/** What a launch says about a link. */
interface LaunchedLink {
    id: string;
    title: string;
    /** A `Target`'s id. */
    target: string;
    lineItem: string | null;
    lineItems: string | null;
}

export interface Link extends LaunchedLink {
    grading: LinkGrading;
    /** 1 while the LMS says that its column does not exist. */
    missing: number;
}

export const courseOf = (db: ClassDatabase): Course | undefined =>
    db.get<Course>(
        `SELECT issuer, client_id AS clientId, deployment, context,
            roster_url AS rosterUrl, roster_read_at AS rosterReadAt, roster_problem AS rosterProblem FROM lti_course`,
    );

const valuesOf = (key: CourseKey): string[] => [key.issuer, key.clientId, key.deployment, key.context];

export const isCourse = (db: ClassDatabase, key: CourseKey): boolean =>
    !!db.get(
        "SELECT 1 FROM lti_course WHERE (issuer, client_id, deployment, context) = (?, ?, ?, ?)",
        ...valuesOf(key),
    );

export const setCourse = (db: ClassDatabase, key: CourseKey): void =>
    void db.run(
        "INSERT INTO lti_course (issuer, client_id, deployment, context) VALUES (?, ?, ?, ?)",
        ...valuesOf(key),
    );

export const setRosterUrl = (db: ClassDatabase, url: string): void =>
    void db.run("UPDATE lti_course SET roster_url = ?", url);

export const setRosterRead = (db: ClassDatabase, at: number): void =>
    void db.run("UPDATE lti_course SET roster_read_at = ?, roster_problem = NULL", at);

export const setRosterProblem = (db: ClassDatabase, problem: string): void =>
    void db.run("UPDATE lti_course SET roster_problem = ?", problem);

export function policyOf(db: ClassDatabase): GradePolicy {
    const { verified, late } = db.get<{ verified: number; late: GradePolicy["late"] }>(
        "SELECT verified_only AS verified, late FROM lti_course",
    )!;
    return { verifiedOnly: verified === 1, late };
}

/** A class without an LMS counts late work. */
export const latePolicyOf = (db: ClassDatabase): GradePolicy["late"] => (courseOf(db) ? policyOf(db).late : "count");

export const setPolicy = (db: ClassDatabase, { verifiedOnly, late }: GradePolicy): void =>
    void db.run("UPDATE lti_course SET verified_only = ?, late = ?", verifiedOnly, late);

export const linksOf = (db: ClassDatabase): Link[] =>
    db.all<Link>(
        `SELECT id, title, target, line_item AS lineItem, line_items AS lineItems, grading, missing
            FROM lti_links WHERE NOT removed ORDER BY rowid`,
    );

/** Throws "class.not-found". */
export function requireLink(db: ClassDatabase, id: string): Link {
    const link = linksOf(db).find(one => one.id === id);
    if (!link) throw notFound("link");
    return link;
}

/**
 * A launch without the URLs keeps the known ones, since a platform may name them only to some roles. Returns whether
 * the link has moved to another column, or its missing one is back. Throws "class.quota".
 */
export function saveLink(db: ClassDatabase, { id, title, target, lineItem, lineItems }: LaunchedLink): boolean {
    const links = linksOf(db);
    const before = links.find(link => link.id === id);
    if (!before && links.length >= LINKS)
        throw refusal(
            "class.quota",
            `This course already has ${LINKS} links to Drydock.`,
            "Use one of those, or remove unused ones under LMS on the board.",
        );
    db.run(
        `INSERT INTO lti_links (id, title, target, line_item, line_items) VALUES (?1, ?2, ?3, ?4, ?5)
            ON CONFLICT DO UPDATE
            SET title = ?2, target = ?3, line_item = coalesce(?4, line_item), line_items = coalesce(?5, line_items),
                missing = missing AND ?4 IS NULL, removed = 0`,
        ...[id, title, target, lineItem, lineItems],
    );
    if (before === undefined || lineItem === null) return false;
    // an LMS with two host names has the same column under both
    const pathOf = (url: string | null): string | undefined => url?.replace(/^\w+:\/\/[^/]*/, "");
    return before.missing === 1 || pathOf(lineItem) !== pathOf(before.lineItem);
}

export const setGrading = (db: ClassDatabase, link: string, grading: LinkGrading): void =>
    void db.run("UPDATE lti_links SET grading = ? WHERE id = ?", grading, link);

export const setMissing = (db: ClassDatabase, link: string): void =>
    void db.run("UPDATE lti_links SET missing = 1 WHERE id = ?", link);

/** Lets every link's column be tried again. */
export const clearMissing = (db: ClassDatabase): void => void db.run("UPDATE lti_links SET missing = 0 WHERE missing");

export function removeLink(db: ClassDatabase, link: string): void {
    db.run("DELETE FROM lti_grades WHERE link = ?", link);
    db.run("UPDATE lti_links SET removed = 1 WHERE id = ?", link);
}

/** Unless a launch has named one meanwhile. */
export const setLineItem = (db: ClassDatabase, link: string, lineItem: string): void =>
    void db.run("UPDATE lti_links SET line_item = ? WHERE id = ? AND line_item IS NULL", lineItem, link);
