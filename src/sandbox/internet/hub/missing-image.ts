import { howToGetText, type MissingImage } from "../../../shared/domain/missing-image";
import { msg, sentences, type Message } from "../../../shared/i18n/message";
import { inEnglish } from "../../../shared/i18n/translate";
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
    const other = nearest && spelled(nearest);
    const text = sentences(
        because === undefined
            ? msg("{image} is not in this sandbox.", { image: asked })
            : msg("{image} is not in this sandbox ({reason}).", { image: asked, reason: because }),
        tags.length > 0 && tagsText(familiar(name), tags),
        meant
            ? msg("Did you mean {name}?", { name: meant.typed })
            : other === undefined
              ? instead
              : standIn && !standInsOn
                ? msg("Nearest: {image}, which stands in for it if you turn on stand-ins in the network panel.", {
                      image: other,
                  })
                : msg("Nearest: {image}.", { image: other }),
        unknown && !meant && asked.includes("/") && msg("If it is yours, build or push it first."),
    );
    let command = howToGetText(asked);
    if (meant)
        command =
            meant.here && meant.image
                ? msg("Pull it: {command}", { command: `docker pull ${spelled(meant.image)}` })
                : howToGetText(spelled({ name: meant.typed, tag }));
    // other people's images have an owner, or are known
    else if (unknown && !asked.includes("/"))
        command = msg("If it is yours, build it first: {command}", { command: `docker build -t ${asked} .` });
    return {
        asked,
        words: `${inEnglish(text)}\n${inEnglish(command)}`,
        text: sentences(text, command),
        standIn: standIn && !standInsOn ? spelled(standIn) : undefined,
    };
}

/** The families' reasons are those of a small VM. */
function forServer(advice: Advice): Omit<Advice, "because"> & { because: Message | undefined } {
    const because = advice.unknown ? undefined : msg("the server's mirror is off or cannot supply it");
    return { ...advice, because, instead: undefined };
}

function tagsText(name: string, all: readonly string[]): Message {
    const tags = all.slice(0, mostTags).join(", ");
    return all.length > mostTags
        ? msg("Of {name} it has the tags {tags} and {more} more.", { name, tags, more: all.length - mostTags })
        : msg("{count, plural, one {Of {name} it has the tag {tags}.} other {Of {name} it has the tags {tags}.}}", {
              name,
              tags,
              count: all.length,
          });
}
