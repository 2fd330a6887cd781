/** Whether a typed command does what a lesson asks for, however it is spelled. */
import { sameImage } from "../../../shared/domain/image-reference";
import { fitsPieces } from "../../../shared/text/wildcards";
import { plainPath, type Argument, type Invocation } from "./invocation";
import { UNKNOWN } from "./script";

/** A container or an image: its id, and its names. A container's include that of its Compose service. */
export interface Named {
    id: string;
    names: readonly string[];
}

/** In a lesson's command: any further words. */
const MORE = "...";

/** `docker compose logs api` and `docker logs shop-api-1` do the same. */
const ON_CONTAINERS = /^docker (?:compose )?(exec|logs|kill|stop|start|restart|rm|pause|unpause|top)$/;
/** These take a list, so naming more objects does no harm. */
const ON_SEVERAL = /^docker (?:compose |volume |network )?(logs|kill|stop|start|restart|rm|rmi|pause|unpause|inspect)$/;
const IN_ANY_ORDER = /^docker compose (up|build|pull)$/;
const ON_IMAGES = /^docker (run|create|pull|push|history|rmi|tag|inspect|save|build)$/;

export function sameProgram(wanted: Invocation, given: Invocation): boolean {
    if (wanted.program === given.program) return true;
    const verb = ON_CONTAINERS.exec(wanted.program)?.[1];
    return verb !== undefined && verb === ON_CONTAINERS.exec(given.program)?.[1] && operandsOf(wanted).length > 0;
}

export const operandsOf = (invocation: Invocation): string[] =>
    invocation.arguments.flatMap(({ flag, value }) => (flag === undefined ? [value!] : []));

/** What `given` lacks of `wanted`, as one would type it. Further flags are accepted. */
export function lackOf(wanted: Invocation, given: Invocation, named: readonly Named[] = []): string[] {
    if (!wanted.program.startsWith("docker")) return lackOfOther(wanted, given);
    const images = ON_IMAGES.test(wanted.program);
    const same = (one: string, other: string): boolean => sameWord(one, other) || sameObject(one, other, named, images);
    const flags = wanted.arguments.filter(
        one =>
            one.flag !== undefined &&
            !isIncidental(wanted, one) &&
            !given.arguments.some(other => other.flag === one.flag && same(one.value ?? "", other.value ?? "")),
    );
    const operands = operandsOf(wanted);
    const fits = operands.length === 0 || (hasOperands(wanted, given, same) && hasInner(wanted, given));
    const words = [...operands, ...(wanted.inner ? [inWords(wanted.inner)] : [])];
    return [...flags.map(argumentInWords), ...(fits ? [] : [words.join(" ")])];
}

/** `docker compose exec` has -i and -t without being told. */
const isIncidental = ({ program }: Invocation, { flag }: Argument): boolean =>
    program.endsWith(" exec") && ["-i", "-t", "-T"].includes(flag!);

type Same = (wanted: string, given: string) => boolean;

function hasOperands(wanted: Invocation, given: Invocation, same: Same): boolean {
    const [asked, typed] = [operandsOf(wanted), operandsOf(given)];
    const allNamed = (): boolean => asked.every(one => one === MORE || typed.some(other => same(one, other)));
    // without a service, Compose acts on all
    if (ON_SEVERAL.test(wanted.program)) return allNamed() || (typed.length === 0 && given.program.includes("compose"));
    if (IN_ANY_ORDER.test(wanted.program)) return allNamed() && (asked.includes(MORE) || typed.length <= asked.length);
    return inOrder(
        asked,
        typed.map(word => ({ word, optional: false })),
        same,
    );
}

function hasInner(wanted: Invocation, given: Invocation): boolean {
    if (wanted.inner?.program === MORE || (!wanted.inner && operandsOf(wanted).includes(MORE))) return true;
    if (!wanted.inner || !given.inner) return !wanted.inner && !given.inner;
    return sameWord(wanted.inner.program, given.inner.program) && lackOfOther(wanted.inner, given.inner).length === 0;
}

/** We do not know which flags of other programs take a value, so a word after a flag may be either. */
function lackOfOther(wanted: Invocation, given: Invocation): string[] {
    const [asked, typed] = [[...wanted.arguments], [...given.arguments]];
    const lacking: string[] = [];
    const valueAt = (list: readonly Argument[], at: number): string | undefined =>
        list[at]!.value ?? (list[at + 1]?.flag === undefined ? list[at + 1]?.value : undefined);
    const take = (list: Argument[], at: number, withValue: boolean): void =>
        void list.splice(at, withValue && list[at]!.value === undefined ? 2 : 1);
    for (let at = 0; at < asked.length;) {
        const { flag, value: joined } = asked[at]!;
        if (flag === undefined) {
            at++;
            continue;
        }
        const value = valueAt(asked, at);
        const paired = typed.findIndex((other, place) => {
            const found = other.flag === flag ? valueAt(typed, place) : undefined;
            return value !== undefined && value !== MORE && found !== undefined && sameWord(value, found);
        });
        const alone = joined === undefined ? typed.findIndex(other => other.flag === flag) : -1;
        if (paired >= 0) take(typed, paired, true);
        else if (alone >= 0) take(typed, alone, false);
        else lacking.push(argumentInWords(asked[at]!));
        take(asked, at, paired >= 0);
    }
    const operands = asked.map(({ value }) => value!);
    const words = typed.flatMap(({ flag, value }, at) => {
        const before = typed[at - 1];
        return flag === undefined
            ? [{ word: value!, optional: before?.flag !== undefined && before.value === undefined }]
            : [];
    });
    const fits = operandsOf(wanted).length === 0 || inOrder(operands, words, sameWord);
    return fits ? lacking : [...lacking, operandsOf(wanted).join(" ")];
}

/** Whether the typed words are the asked ones, in their order. Follows every position that can be reached, so it takes no backtracking. */
function inOrder(asked: readonly string[], typed: readonly { word: string; optional: boolean }[], same: Same): boolean {
    const reach = (places: Iterable<number>): Set<number> => {
        const reached = new Set(places);
        for (const at of reached) if (asked[at] === MORE) reached.add(at + 1);
        return reached;
    };
    let places = reach([0]);
    for (const { word, optional } of typed)
        places = reach(
            [...places].flatMap(at => [
                ...(optional || asked[at] === MORE ? [at] : []),
                ...(at < asked.length && same(asked[at]!, word) ? [at + 1] : []),
            ]),
        );
    return places.has(asked.length);
}

export function sameWord(wanted: string, given: string): boolean {
    const [one, other] = [plainPath(wanted), plainPath(given)];
    return fitsPieces(other, one.replaceAll(UNKNOWN, "*").split("*")) || fitsPieces(one, other.split(UNKNOWN));
}

/** Docker takes any beginning of an id that is unique. */
const isIdOf = (word: string, id: string): boolean =>
    /^(sha256:)?[0-9a-f]+$/.test(word) && id.replace("sha256:", "").startsWith(word.replace("sha256:", ""));

function sameObject(wanted: string, given: string, named: readonly Named[], images: boolean): boolean {
    const isName = (word: string, name: string): boolean => sameWord(word, name) || (images && sameImage(word, name));
    if (images && wanted !== "" && isName(wanted, given)) return true;
    return named.some(
        ({ id, names }) =>
            names.some(name => isName(wanted, name)) &&
            // another tag of the image is not the same: pushing or removing it does something else
            (isIdOf(given, id) || (!id.startsWith("sha256:") && names.includes(given))),
    );
}

const argumentInWords = ({ flag, value }: Argument): string =>
    [flag, value].filter(part => part !== undefined).join(" ");

const inWords = (invocation: Invocation): string =>
    [invocation.program, ...invocation.arguments.map(argumentInWords)].join(" ");
