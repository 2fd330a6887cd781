/** A language without Latin letters and with longer words, in which any English on a screen stands out. */
import { IntlMessageFormat } from "intl-messageformat";
import type { BrowserContext, Route } from "playwright-core";
import { readIndex, readPacked } from "../../../src/course/format/packaging/packed-course";
import { translateIndex } from "../../../src/course/format/translation/translate-lesson";
import { readTranslation } from "../../../src/course/format/translation/translation";
import { messageKey } from "../../../src/shared/i18n/translate";
import { root } from "../../../src/shared/node/project";
import { extractAll } from "../../translations/extract";

/** The tag under which the page gets it. */
export const PSEUDO = "es";

const LETTERS = "åƀçðéƒĝĥîĵķļɱñöþǫŕšţûṽŵẋýžÅƁÇÐÉƑĜĤÎĴĶĻṀÑÖÞǪŔŠŢÛṼŴẊÝŽ";
const LATIN = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

/** Code, tags, link targets, variables and a script's expansions. */
const KEPT = /(`[^`]*`|<\/?\w+>|\]\([^\s)]*|\{\{[\w-]+\}\}|\$\w+)/;

/** A third longer, as Spanish is. */
export const pseudo = (text: string): string =>
    text
        .split(KEPT)
        .map((part, index) =>
            index % 2 === 1
                ? part
                : part.replace(/[a-z]+/gi, word =>
                      [...(word + word.slice(0, Math.floor(word.length / 3)))]
                          .map(one => LETTERS[LATIN.indexOf(one)])
                          .join(""),
                  ),
        )
        .join("");

interface Element {
    type: number;
    location: { start: { offset: number }; end: { offset: number } };
    options?: Record<string, { value: Element[] }>;
}

const literalsOf = (elements: Element[]): Element[] =>
    elements.flatMap(one =>
        one.type === 0 ? one : Object.values(one.options ?? {}).flatMap(({ value }) => literalsOf(value)),
    );

function pseudoMessage(id: string): string {
    const options = { ignoreTag: true, captureLocation: true };
    return literalsOf(new IntlMessageFormat(id, "en", undefined, options).getAst() as Element[])
        .sort((one, other) => other.location.start.offset - one.location.start.offset)
        .reduce(
            (text, { location: { start, end } }) =>
                text.slice(0, start.offset) + pseudo(text.slice(start.offset, end.offset)) + text.slice(end.offset),
            id,
        );
}

/** Only the browser knows the tests' own host names, which all stand for this computer. */
const json = async (route: Route, url = route.request().url()): Promise<unknown> =>
    (await route.fetch({ url: Object.assign(new URL(url), { hostname: "localhost" }).href })).json();

/** Made from the source's messages, so that one without a Spanish translation is not taken for English that was overlooked. */
export async function usePseudoLanguage(context: BrowserContext): Promise<void> {
    const entries = extractAll(root).messages.map(message => [messageKey(message), pseudoMessage(message.id)]);
    // Monaco's messages have such a name too, and no default export
    await context.route(`**/assets/locale-${PSEUDO}.*.js`, route =>
        route.fulfill({
            contentType: "text/javascript; charset=utf-8",
            body: `export default ${JSON.stringify(entries)}`,
        }),
    );
    await context.route(`**/translations/${PSEUDO}.json`, async route => {
        const { texts, files } = readTranslation(await json(route));
        // a term such as "kernel" is the same in Spanish, and so is not among the texts
        const lesson = route.request().url().replace(`/translations/${PSEUDO}.json`, ".json");
        const { terms = [] } = readPacked(await json(route, lesson));
        const sources = [...texts.map(([source]) => source), ...terms.map(({ term }) => term)];
        await route.fulfill({ json: { files, texts: sources.map(source => [source, pseudo(source)]) } });
    });
    await context.route(`**/index.${PSEUDO}.json`, async route => {
        const texts: [string, string][] = [];
        const index = readIndex(await json(route, route.request().url().replace(`.${PSEUDO}.json`, ".json")));
        translateIndex(index, PSEUDO, text => (texts.push([text, pseudo(text)]), text));
        await route.fulfill({ json: { texts } });
    });
    await context.route(new RegExp(`/(glossary|search)\\.${PSEUDO}\\.json$`), async route => {
        const words = ["term", "definition", "title", "text"];
        const all = (await json(route, route.request().url().replace(`.${PSEUDO}.json`, ".json"))) as Record<
            string,
            string
        >[];
        const entry = ([field, text]: [string, string]) => [field, words.includes(field) ? pseudo(text) : text];
        await route.fulfill({ json: all.map(one => Object.fromEntries(Object.entries(one).map(entry))) });
    });
}

/** Runs in the page. Texts with a word of Latin letters, outside code. `names`: words that are the same in any language. */
export function englishTexts(names: string): string[] {
    const code = "code, pre, kbd, samp, script, style, noscript, textarea, .xterm, .monaco-editor, [translate=no]";
    const texts = [...document.querySelectorAll(`body, body :not(:is(${code}), :is(${code}) *)`)].flatMap(element => [
        ...[...element.childNodes].flatMap(node => (node instanceof Text ? node.data : [])),
        ...["aria-label", "aria-description", "title", "placeholder", "alt"].flatMap(
            name => element.getAttribute(name) ?? [],
        ),
    ]);
    // quotes hold what a file says; a file, an address or an image has a dot, a slash, a colon or a digit in it
    const words = (text: string): string =>
        text
            .replace(/`[^`]*`|"[^"]*"|(?<!\S)\/\w+|\S*\w[./:@_-]\w\S*|\S*\d\S*/g, "")
            .replace(new RegExp(names, "g"), "");
    return [
        ...new Set([document.title, ...texts].filter(text => /[a-z]{2}/i.test(words(text))).map(text => text.trim())),
    ];
}

/** Runs in the page. Labels that their box clips, or that stick out of their button. The header's title may end in an ellipsis. */
export function clippedLabels(): string[] {
    return [
        ...document.querySelectorAll<HTMLElement>(
            "body :not(.monaco-editor *, .xterm *, .svelte-flow *, .visually-hidden, .visually-hidden *)",
        ),
    ]
        .filter(element => {
            if (!element.checkVisibility({ visibilityProperty: true }) || element.clientWidth <= 1) return false;
            if (!/[^\x00-\x7f]/.test(element.innerText ?? "") || element.closest(".course-trigger, header .course"))
                return false;
            const hasText = [...element.childNodes].some(node => node instanceof Text && node.data.trim() !== "");
            const { overflowX } = getComputedStyle(element);
            const isBounded =
                element.matches("button, a.button, [role=tab]") || (hasText && /hidden|clip/.test(overflowX));
            return isBounded && element.scrollWidth > element.clientWidth + 1;
        })
        .map(element => `clipped: ${element.outerHTML.slice(0, 200)}`);
}
