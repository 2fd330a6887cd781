import type { MissingImage } from "../../../shared/domain/missing-image";
import { adviceOn, spelled, type Advice, type Shelf } from "./image-families";
import { familiar } from "./names";

/** More tags than these are no help in a terminal. */
const mostTags = 8;

/** What the hub says of an image that it lacks. `name` with its owner: "library/ubuntu". `standInsOn`: they were asked, too. */
export function missingImage(
    name: string,
    tag: string,
    shelf: Shelf,
    standInsOn: boolean,
    onServer = false,
): MissingImage {
    const asked = spelled({ name, tag });
    const advice = adviceOn(name, tag, shelf);
    const { because, instead, standIn, nearest, meant, tags, unknown } = onServer ? forServer(advice) : advice;
    const sentences = [`${asked} is not in this sandbox${inBrackets(because)}.`];
    if (tags.length > 0)
        sentences.push(
            `Of ${familiar(name)} it has the ${tags.length === 1 ? "tag" : "tags"} ${listed(tags, mostTags)}.`,
        );
    if (meant) sentences.push(...meantWords(meant));
    else if (nearest)
        sentences.push(
            `Nearest: ${spelled(nearest)}${standIn && !standInsOn ? ", which stands in for it if you turn on stand-ins in the network panel" : ""}.`,
        );
    if (unknown)
        sentences.push(
            asked.includes("/")
                ? `Run other people's images on your own computer. If this one is yours, build it first (docker build -t ${asked} .).`
                : `If you meant to build it yourself, build it first (docker build -t ${asked} .).`,
        );
    if (!meant && !nearest) sentences.push(instead ?? offer(shelf));
    return { asked, words: sentences.join(" "), standIn: standIn && !standInsOn ? spelled(standIn) : undefined };
}

/** The families' reasons are those of a small VM. */
function forServer(advice: Advice): Advice {
    const because = advice.unknown ? undefined : "the server's mirror is off or cannot supply it";
    return { ...advice, because, instead: undefined, meant: advice.meant && { ...advice.meant, because: undefined } };
}

const inBrackets = (reason: string | undefined): string => (reason === undefined ? "" : ` (${reason})`);

function meantWords({ typed, here, image, because }: NonNullable<Advice["meant"]>): string[] {
    if (here && image) return [`Did you mean ${spelled(image)}?`];
    return [
        `Did you mean ${typed}? It is not here either${inBrackets(because)}${image ? `; nearest: ${spelled(image)}` : ""}.`,
    ];
}

const listed = (names: readonly string[], most: number): string =>
    `${names.slice(0, most).join(", ")}${names.length > most ? ` and ${names.length - most} more` : ""}`;

function offer(shelf: Shelf): string {
    const names = [...shelf.keys()].map(familiar).sort();
    return names.length === 0 ? "It has no images yet." : `This sandbox has ${names.join(", ")}.`;
}
