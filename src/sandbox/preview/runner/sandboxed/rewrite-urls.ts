/** Finds and replaces the addresses in CSS and in `srcset`. */

/** Resolves to the new address, or to undefined to leave it. */
type Replace = (reference: string, isImport: boolean) => Promise<string | undefined>;

async function replaceAll(
    text: string,
    pattern: RegExp,
    replace: (match: RegExpExecArray) => Promise<string>,
): Promise<string> {
    const replacements = await Promise.all([...text.matchAll(pattern)].map(replace));
    let index = 0;
    return text.replace(pattern, () => replacements[index++]!);
}

const string = String.raw`"(?:[^"\\\n]|\\[^])*"|'(?:[^'\\\n]|\\[^])*'`;

/** Comments, other strings and escapes are matched too, so that nothing inside them is taken for an address. */
const cssTokens = new RegExp(
    String.raw`/\*[^]*?\*/|(@import\s*)?\burl\(\s*(${string}|(?:[^)"'\\\s]|\\[0-9a-f]{1,6}\s|\\[^])*)\s*\)|(@import\s*)(${string})|${string}|\\[^]`,
    "gi",
);

const unquote = (token: string): string =>
    token
        .replace(/^["']|["']$/g, "")
        .replace(/\\(?:([0-9a-f]{1,6})\s?|([^]))/gi, (_, hex: string | undefined, character: string) =>
            hex === undefined ? character : String.fromCodePoint(Math.min(parseInt(hex, 16), 0x10ffff)),
        );

export const rewriteCss = (css: string, replace: Replace): Promise<string> =>
    replaceAll(css, cssTokens, async ([whole, importsUrl, url, importsString, quoted]) => {
        const [rule, token] = [importsUrl ?? importsString ?? "", url ?? quoted];
        const replaced = token === undefined ? undefined : await replace(unquote(token), rule !== "");
        return replaced === undefined ? whole : `${rule && "@import "}url(${JSON.stringify(replaced)})`;
    });

/** An address, which may contain commas, and what follows it up to the next candidate. */
const candidates = /([^\s,]\S*?)(,+(?=\s|$)|\s+[^,]*(?:,|$)|$)/g;

export const srcsetReferences = (srcset: string): string[] => [...srcset.matchAll(candidates)].map(match => match[1]!);

export const rewriteSrcset = (srcset: string, replace: Replace): Promise<string> =>
    replaceAll(
        srcset,
        candidates,
        async ([, reference, rest]) => ((await replace(reference!, false)) ?? reference!) + rest,
    );
