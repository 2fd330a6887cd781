/**
 * Where and when each student's passes were made. Rows are only added, so a copy stays known after its recording has
 * made way for newer ones. The student's own seed is stored as "", which keeps the index of the others small.
 */
import { msg } from "../../../shared/i18n/message";
import { EQUAL_TIMES, type Classmates, type StepKey } from "../../grades/marking/copies";
import { nameKey } from "../../grades/roster/names";
import { OTHERS_LIMIT } from "../../hand-in/copy-flags";
import { SOURCE_LIMIT, type PassSource } from "../../hand-in/pass-sources";
import { refusal } from "../refusal";
import { hashOf } from "../secrets";
import type { ClassDatabase } from "./database";
import type { WorkKey } from "./progress";
import { studentById, type Student } from "./students";

/** SQLite uses the partial index only if the query repeats its condition. */
const WITH_SEED = "FROM pass_sources WHERE seed != '' AND seed = ?";

/** Of one student in all lessons, invented ones too. Every save of a pass reads them, so this bounds its memory. */
export const STUDENT_SOURCE_LIMIT = 20_000;

const idsOf = (rows: readonly { student: number }[]): number[] => rows.map(({ student }) => student);

/** Returns whether any of them is new. Throws "class.quota". */
export function addSources(db: ClassDatabase, student: Student, lesson: string, found: readonly PassSource[]): boolean {
    const sql = "INSERT OR IGNORE INTO pass_sources VALUES (?, ?, ?, ?, ?, ?)";
    let added = 0;
    for (const { version, step, seed, at } of found.slice(0, SOURCE_LIMIT))
        added += db.run(sql, student.id, lesson, version, step, seed === student.seed ? "" : seed, at);
    if (found.length > SOURCE_LIMIT || (added > 0 && loadSources(db, student, lesson).length > SOURCE_LIMIT))
        throw refusal(
            "class.quota",
            msg("The class server saves at most {limit} passes of one lesson's steps.", { limit: SOURCE_LIMIT }),
            msg("Use Hand in, and give your instructor that file."),
        );
    const beyond = `SELECT 1 FROM pass_sources WHERE student = ? LIMIT 1 OFFSET ${STUDENT_SOURCE_LIMIT}`;
    if (added > 0 && db.get(beyond, student.id))
        throw refusal(
            "class.quota",
            msg("The class server saves at most {limit} of your passes.", { limit: STUDENT_SOURCE_LIMIT }),
            msg("Use Hand in, and give your instructor that file."),
        );
    return added > 0;
}

export const loadSources = (db: ClassDatabase, { id, seed }: Student, lesson: string): PassSource[] =>
    db
        .all<PassSource>(
            "SELECT version, step, seed, at FROM pass_sources WHERE student = ? AND lesson = ?",
            id,
            lesson,
        )
        .map(source => ({ ...source, seed: source.seed || seed }));

/**
 * `brought`: the seed of the browser in which the student joined. If a classmate had it already, either of the two may
 * have taken it from the other's backup.
 */
export function noteBroughtSeed(db: ClassDatabase, student: Student, brought: string | undefined): void {
    if (brought !== undefined && brought !== student.seed)
        db.run("INSERT OR REPLACE INTO brought_seeds VALUES (?, ?)", student.id, brought);
}

export const seedsOf = (db: ClassDatabase, { id, seed }: Student): string[] => [
    seed,
    ...db.all<{ seed: string }>("SELECT seed FROM brought_seeds WHERE student = ?", id).map(row => row.seed),
];

/** The seeds in the student's work that are not the one that the class gave them. */
export const foreignSources = (db: ClassDatabase, student: number): { lesson: string; seed: string }[] =>
    db.all("SELECT DISTINCT lesson, seed FROM pass_sources WHERE student = ? AND seed != ''", student);

export const usersOf = (db: ClassDatabase, seed: string): number[] =>
    idsOf(db.all(`SELECT DISTINCT student ${WITH_SEED} ORDER BY student`, seed));

const uses = (db: ClassDatabase, user: number, { seed }: Student): boolean =>
    db.get(`SELECT 1 ${WITH_SEED} AND student = ? LIMIT 1`, seed, user) !== undefined;

const hasCopiedFrom = (db: ClassDatabase, copier: Student, author: Student): boolean =>
    uses(db, copier.id, author) && !uses(db, author.id, copier);

/** For a seed that a classmate still has: only their work in this lesson is in doubt. */
const lessonHash = (seed: string, lesson: string): string => hashOf(`${seed}/${lesson}`);

/**
 * Before the student is deleted, so that copies of their work stay flagged, and no other work is. Only hashes are kept.
 */
export function retireSeeds(db: ClassDatabase, student: Student): void {
    const retire = (seed: string, hash = hashOf(seed)): void =>
        void db.run("INSERT OR IGNORE INTO retired_seeds VALUES (?, ?)", hash, ownerHash(seed, student));
    const isFromBackup = (seed: string): boolean =>
        usersOf(db, seed).some(id => {
            const author = studentById(db, id);
            return author !== undefined && hasCopiedFrom(db, student, author);
        });
    const brought = seedsOf(db, student);
    retire(student.seed);
    for (const { seed, lesson } of foreignSources(db, student.id)) {
        if (db.get("SELECT 1 FROM students WHERE seed = ?", seed)) {
            if (brought.includes(seed)) retire(seed, lessonHash(seed, lesson));
        } else if (brought.includes(seed) || !isFromBackup(seed)) retire(seed);
    }
}

/** A student who was deleted and joins again under the same name may restore their own backup. */
const ownerHash = (seed: string, { name }: Student): string => hashOf(`${seed} ${nameKey(name)}`);

function withEqualTimes(db: ClassDatabase, { student, lesson }: WorkKey): { other: number; steps: StepKey[] }[] {
    const sql = `
        SELECT student AS other, json_group_array(json_object('version', version, 'step', step)) AS steps FROM (
            SELECT DISTINCT theirs.student, version, step, at FROM pass_sources own
            CROSS JOIN pass_sources theirs USING (lesson, at, version, step)
            WHERE own.student = ?1 AND own.lesson = ?2 AND theirs.student != ?1
        ) GROUP BY student HAVING count(*) >= ${EQUAL_TIMES} ORDER BY student LIMIT ${OTHERS_LIMIT}`;
    return db
        .all<{ other: number; steps: string }>(sql, student, lesson)
        .map(({ other, steps }) => ({ other, steps: JSON.parse(steps) as StepKey[] }));
}

export function classmatesOf(db: ClassDatabase, student: Student, lesson: string): Classmates<number> {
    const isClassmate = (id: number): boolean => id !== student.id && studentById(db, id) !== undefined;
    const first = (ids: readonly number[]): number[] => ids.slice(0, 2 * OTHERS_LIMIT).filter(isClassmate);
    const usersHere = (seed: string): number[] =>
        idsOf(db.all(`SELECT DISTINCT student ${WITH_SEED} AND lesson = ? ORDER BY student`, seed, lesson));
    return {
        ownersOf(seed) {
            const holder = idsOf(db.all("SELECT id AS student FROM students WHERE seed = ?", seed));
            // On a shared computer many bring the same seed. That matters only if their work has it too.
            const brought = idsOf(db.all("SELECT student FROM brought_seeds WHERE seed = ?", seed));
            return first([
                ...holder,
                ...(brought.length > 0 ? usersHere(seed).filter(id => brought.includes(id)) : []),
            ]);
        },
        usersOf: (seed, scope) => first(scope === "lesson" ? usersHere(seed) : usersOf(db, seed)),
        hasCopiedFromStudent: other => hasCopiedFrom(db, studentById(db, other)!, student),
        isOfDeleted(seed) {
            const sql = "SELECT 1 FROM retired_seeds WHERE seed_hash IN (?, ?) AND owner_hash != ? LIMIT 1";
            return db.get(sql, hashOf(seed), lessonHash(seed, lesson), ownerHash(seed, student)) !== undefined;
        },
        withEqualTimes: () =>
            withEqualTimes(db, { student: student.id, lesson }).filter(({ other }) => isClassmate(other)),
    };
}
