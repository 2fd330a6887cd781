/** Who submitted a file, as far as its path and the paths beside it tell. */
import { indexBy } from "../roster/index-by";
import { lettersOf, tidy } from "../roster/names";
import { readingsOf, type LmsName, type Submitter } from "./lms-names";

/** What Moodle writes for the name if marking is anonymous. In other languages, all folders having one name shows it. */
const PARTICIPANT = /^(participante?|partecipante|teilnehmer(in)?|deelnemer)$/;

/** Classroom keeps submissions in a Drive folder, which Drive downloads as "Lab 3-20261012T091400Z-001.zip". */
const GOOGLE_DRIVE = /-\d{8}T\d{6}Z(-\d+)+(\.zip)?\/|(^|\/)Classroom\//;

interface Named {
    path: string;
    /** The parts of the path before the one that the LMS named. */
    around: string[];
    readings: LmsName[];
}

/**
 * `paths`: all that were found below `source`, the name of what the instructor gave. `zips`: the paths of the zips that
 * they lead through. Returns a function from one of the paths to its submitter.
 */
export function submittersAmong(
    paths: readonly string[],
    zips: ReadonlySet<string>,
    source: string,
): (path: string) => Submitter {
    const named = paths.flatMap(path => outermostName(path, zips) ?? []);
    const submitters = new Map<string, Submitter>();
    for (const siblings of indexBy(named, ({ around }) => [`/${around.join("/")}`]).values()) {
        // A student can end a file's name like another LMS's, but only the real one fits the classmates' files too.
        const byLms = indexBy(
            siblings.flatMap(({ readings }) => readings),
            ({ lms }) => [lms],
        );
        const count = ({ lms }: LmsName) => byLms.get(lms)!.length;
        const chosen = siblings.map(({ readings }) => readings.toSorted((one, other) => count(other) - count(one))[0]!);
        const resolve = resolver(chosen);
        for (const [at, { path, around }] of siblings.entries()) {
            const submitter = resolve(chosen[at]!);
            if (submitter) submitters.set(path, { ...submitter, ...foldersOf(around) });
        }
    }
    const hasBrightspace = [...submitters.values()].some(({ lms }) => lms === "brightspace");
    return path => {
        const parts = path.split("/");
        const file = parts.pop()!;
        return (
            submitters.get(path) ?? {
                ...(GOOGLE_DRIVE.test(`${source}/${path}`) && { lms: "google-classroom" }),
                ...(hasBrightspace && file === "index.html" && { receipt: true }),
                ...(file.includes(" - ") && { hints: file.replace(/\.[\w-]+$/, "").split(" - ") }),
                ...(parts.length > 0 && { name: tidy(parts.at(-1)!) }),
                ...foldersOf(parts),
            }
        );
    };
}

const foldersOf = (parts: readonly string[]): Submitter =>
    parts.length > 0 ? { folders: parts.map(tidy).reverse() } : {};

/** The outermost name counts, since a student chooses those inside a zip. */
function outermostName(path: string, zips: ReadonlySet<string>): Named | undefined {
    const parts = path.split("/");
    for (const [depth, part] of parts.entries()) {
        const isFile =
            depth === parts.length - 1 || /\.zip$/i.test(part) || zips.has(parts.slice(0, depth + 1).join("/"));
        const readings = readingsOf(part, isFile);
        if (readings.length > 0) return { path, around: parts.slice(0, depth), readings };
    }
    return undefined;
}

/** Settles what one name leaves open, by the other names in its folder. */
function resolver(names: readonly LmsName[]): (name: LmsName) => Submitter | undefined {
    const of = (lms: LmsName["lms"]) => names.filter(name => name.lms === lms);
    const distinct = (some: readonly LmsName[], field: keyof LmsName) => new Set(some.map(name => name[field])).size;
    const canvasUsers = indexBy(of("canvas"), ({ lmsId }) => [lmsId]);
    const haveOneName = distinct(of("moodle"), "name") === 1 && distinct(of("moodle"), "lmsId") > 1;
    const assignments = indexBy(
        of("blackboard").map(({ lmsId }) => lmsId.split("_")),
        ([first]) => [`${first}_`],
    );
    return ({ length: _length, ...submitter }) => {
        const { name = "", ...nameless } = submitter;
        switch (submitter.lms) {
            case "canvas":
                // Canvas has one name for an id, so "zoe_1_2_lab" beside "alex_1_2_lab" was named by people
                return distinct(canvasUsers.get(submitter.lmsId)!, "letters") === 1 ? submitter : undefined;
            case "moodle":
                return PARTICIPANT.test(lettersOf(name)) || (haveOneName && !name.includes(" "))
                    ? { ...nameless, anonymous: true }
                    : submitter;
            case "blackboard": {
                // the assignment is at most what all names begin with
                const parts = submitter.lmsId.split("_");
                const others = assignments.get(`${parts[0]}_`)!;
                const shared = parts.findIndex((part, at) =>
                    others.some(other => other[at] !== part || other.length === at + 1),
                );
                const userNames = parts.slice(0, shared).map((_, at) => parts.slice(at + 1).join("_"));
                return { ...submitter, lmsId: userNames.at(-1)!, userNames };
            }
            default:
                return submitter;
        }
    };
}
