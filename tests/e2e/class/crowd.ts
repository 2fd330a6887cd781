/** A large class without browsers. What each student has done follows from their number. */
import { randomToken } from "../../../src/classroom/api/codes";
import { base64, failedCheck, join, progressIn, typed, type ClassAccess, type Joined } from "../../class/students";
import { LESSON } from "./class-room";

const FIRST =
    "Amara Bruno Chiara Dmitri Élodie Farid Greta Hiro Imani Jonas Kavya Lucía Mateo Noor Oskar Priya Quentin Rosa Sven Thandi".split(
        " ",
    );
const LAST = "Abara Bergström Castillo Dubois Eze Fujimoto Grünwald Haddad Ivanova Jankowski".split(" ");

/** The names' parts: none of them may appear on a projector. */
export const NAME_PARTS = [...FIRST, ...LAST];

export const nameOf = (index: number): string => `${FIRST[index % 20]} ${LAST[Math.floor(index / 20) % 10]}`;

export const MARKUP = "<img src=x onerror=alert(1)><b>bold</b>";

const STEPS = ["write", "predict", "copy"];

/** Student `index` has passed `index % 4` steps. Every tenth is stuck at the next one, and says so with their name. */
async function work({ client }: Joined, index: number): Promise<void> {
    const [lesson, at, name, step] = [LESSON, Date.now(), nameOf(index), STEPS[index % 4]];
    const isStuck = step !== undefined && index % 10 === 0;
    const failures = (isStuck ? [1, 2, 3] : []).map(count => failedCheck(step!, at + count));
    const results = failures.flatMap(entry => (entry.kind === "check" ? entry.results : []));
    for (const { result } of results) result.message = `There is no container ${name} ${MARKUP}`;
    const more = {
        hintsShown: index % 7 === 0 ? { write: 1 } : ({} as Record<string, number>),
        ...(index % 4 > 1 && { predictions: { listed: index % 4 === 2 ? "Yes" : "No" } }),
    };
    const passed = Object.fromEntries(STEPS.slice(0, index % 4).map(id => [id, at]));
    await client.call("save", {
        lesson,
        progress: { progress: progressIn(lesson, passed, more), base: null },
        transcript: [typed(`echo "${MARKUP}"`, at), ...failures],
        files: [{ path: "note.html", content: base64(MARKUP), base: null }],
    });
    if (step) await client.call("presence", { place: { lesson, step, seconds: 7 * index }, visible: true });
    if (!isStuck || index % 40 !== 0) return;
    await client.call("hand", { hand: { lesson, step, message: `${name} here ${MARKUP}` } });
    await client.call("report", {
        id: randomToken(),
        lesson,
        step,
        message: `${name}: ${MARKUP}`,
        results: results.slice(0, 2),
    });
}

/** In the order of their numbers. */
export const fillClass = (access: ClassAccess, count: number): Promise<Joined[]> =>
    Promise.all(
        Array.from({ length: count }, async (_, index) => {
            const joined = await join(access, nameOf(index));
            await work(joined, index);
            return joined;
        }),
    );
