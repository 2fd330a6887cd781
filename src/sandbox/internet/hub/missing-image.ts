import { howToGet, type MissingImage } from "../../../shared/domain/missing-image";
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
    if (meant) sentences.push(`Did you mean ${meant.typed}?`);
    else if (nearest)
        sentences.push(
            `Nearest: ${spelled(nearest)}${standIn && !standInsOn ? ", which stands in for it if you turn on stand-ins in the network panel" : ""}.`,
        );
    else if (instead) sentences.push(instead);
    if (unknown && !meant && asked.includes("/")) sentences.push("If it is yours, build or push it first.");
    let command = howToGet(asked);
    if (meant)
        command =
            meant.here && meant.image
                ? `Pull it: docker pull ${spelled(meant.image)}`
                : howToGet(spelled({ name: meant.typed, tag }));
    // other people's images have an owner, or are known
    else if (unknown && !asked.includes("/")) command = `If it is yours, build it first: docker build -t ${asked} .`;
    return {
        asked,
        words: `${sentences.join(" ")}\n${command}`,
        standIn: standIn && !standInsOn ? spelled(standIn) : undefined,
    };
}

/** The families' reasons are those of a small VM. */
function forServer(advice: Advice): Advice {
    const because = advice.unknown ? undefined : "the server's mirror is off or cannot supply it";
    return { ...advice, because, instead: undefined };
}

const inBrackets = (reason: string | undefined): string => (reason === undefined ? "" : ` (${reason})`);

const listed = (names: readonly string[], most: number): string =>
    `${names.slice(0, most).join(", ")}${names.length > most ? ` and ${names.length - most} more` : ""}`;
