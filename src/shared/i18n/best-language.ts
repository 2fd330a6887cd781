/** "zh-CN" for "zh_cn", as Poedit and Weblate name their files. */
export function languageTag(name: string): string | undefined {
    try {
        const [tag] = Intl.getCanonicalLocales(name.replaceAll("_", "-"));
        return /^[a-z]{2,3}(-|$)/.test(tag!) ? tag : undefined;
    } catch {
        return undefined; // the caller reports it
    }
}

/** `files`: PO files by path. Intl throws for a name such as "pt_BR", and a file that names no language is left out. */
export const byLanguage = <T>(files: Record<string, T>): Map<string, T> =>
    new Map(
        Object.entries(files).flatMap(([path, file]) => {
            const language = languageTag(/([^/]+)\.po$/.exec(path)![1]!);
            return language === undefined ? [] : [[language, file]];
        }),
    );

/** The language and its script: "zh-Hans" for zh, zh-CN and zh-SG, but "zh-Hant" for zh-TW. Throws for a malformed tag. */
function writtenForm(tag: string): string {
    const { language, script } = new Intl.Locale(tag).maximize();
    return `${language}-${script}`;
}

export function isSameLanguage(one: string, other: string): boolean {
    try {
        return writtenForm(one) === writtenForm(other);
    } catch {
        return false; // tags come from storage, other sites and courses
    }
}

/** The first of the reader's languages that is on offer, as it is spelled in `offered`. */
export function bestLanguage(preferred: readonly string[], offered: readonly string[]): string | undefined {
    for (const wanted of preferred) {
        const found = offered.find(tag => tag === wanted) ?? offered.find(tag => isSameLanguage(tag, wanted));
        if (found !== undefined) return found;
    }
    return undefined;
}
