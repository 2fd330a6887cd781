/** frozen.lock.json: what the mirror gave to each project of a course, by the mirror's paths. */
import * as v from "valibot";
import { DrydockError } from "../../../shared/errors";
import { familiarImage } from "../../../shared/domain/image-reference";
import { msg } from "../../../shared/i18n/message";

const FORMAT = 1;

/** Bytes. A part is checked as a whole before the guest gets it, so the page holds one in memory for each download. */
export const PART_BYTES = 8 << 20;

/** Of one course. Static hosts limit the number of files, and students download all of them for offline use. */
export const FROZEN_LIMITS = { bytes: 1_000_000_000, parts: 10_000 };

const partSchema = v.object({
    bytes: v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(PART_BYTES)),
    sha256: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
});

const projectSchema = v.object({
    name: v.string(),
    /** Of the VM in which it was frozen. Releases up to 1.1 wrote none, and theirs was 386. */
    architecture: v.exactOptional(v.literal("amd64")),
    /** What it takes from the catalogue: images, stand-ins' real names included, and package indexes by their folders. */
    catalogue: v.object({ images: v.array(v.string()), indexes: v.array(v.pipe(v.string(), v.regex(/^\w+$/))) }),
    files: v.record(v.string(), v.array(partSchema)),
});

const lockSchema = v.object({ format: v.literal(FORMAT), projects: v.array(projectSchema) });

export type FrozenPart = v.InferOutput<typeof partSchema>;
export type FrozenProject = v.InferOutput<typeof projectSchema>;

/** The last one frozen comes first. `shown`: the file for messages. Throws "frozen.newer" and "frozen.damaged". */
export function parseLock(text: string, shown: string): FrozenProject[] {
    try {
        const lock: unknown = JSON.parse(text);
        if (v.parse(v.object({ format: v.number() }), lock).format <= FORMAT) return v.parse(lockSchema, lock).projects;
    } catch (cause) {
        throw new DrydockError(
            "frozen.damaged",
            msg("{file} is damaged.", { file: shown }),
            msg("The course's author can restore it, or delete it and run `bundle add project` again."),
            { cause },
        );
    }
    throw new DrydockError(
        "frozen.newer",
        msg("{file} needs a newer Drydock.", { file: shown }),
        msg("Update Drydock."),
    );
}

/** With one line for each part, so that a diff shows what changed. */
export const lockText = (projects: readonly FrozenProject[]): string =>
    `${JSON.stringify({ format: FORMAT, projects }, null, 2).replace(/\{\s+("bytes": \d+,)\s+("sha256": "\w+")\s+\}/g, "{ $1 $2 }")}\n`;

/** Each content once. */
export function partsOf(projects: readonly Pick<FrozenProject, "files">[]): FrozenPart[] {
    const all = projects.flatMap(({ files }) => Object.values(files).flat());
    return [...new Map(all.map(part => [part.sha256, part])).values()];
}

export const sizeOf = (parts: readonly FrozenPart[]): number => parts.reduce((sum, { bytes }) => sum + bytes, 0);

/** Its images for 386 still run, but none of these files fits the catalogue's images. */
export const has32BitFiles = ({ architecture, files }: FrozenProject): boolean =>
    architecture === undefined &&
    Object.keys(files).some(path => /_i686\.whl$|_i386\.deb$|\/binary-i386\/|linux-ia32|^images\//.test(path));

export const freezeAgain = ({ name }: FrozenProject): DrydockError =>
    new DrydockError(
        "frozen.32-bit",
        msg(
            "The project {name} was frozen with 32-bit programs. The VM is now 64-bit, so the project may fail to build.",
            { name },
        ),
        msg("The course's author can freeze it again: {command}", {
            command: `drydock bundle add project FOLDER --name ${name} --course COURSE`,
        }),
    );

/** Those with a tag: "alpine:3.20". */
export const frozenImages = (projects: readonly FrozenProject[]): string[] =>
    projects
        .flatMap(({ files }) => Object.keys(files))
        .flatMap(path => {
            const [, name, tag] = /^images\/(.+)\/manifests\/([^/:]+)$/.exec(path) ?? [];
            return name === undefined ? [] : [familiarImage(`${name}:${tag}`)];
        });
