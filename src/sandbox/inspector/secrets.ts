/** Takes passwords and the like out of what is shown: a screen is often seen by more than one person. */

export const MASK = "•••";

/** Names of variables and fields whose values are secret. A public GPG_KEY is not. */
const SECRET =
    /^(?:auth|.*(?:passw(?:or)?d|passphrase|(?:^|_)pass$|secret|token|credentials?|(?:api|access|private|auth|encryption)_?key).*)$/i;

const HEADERS = ["x-registry-auth", "x-registry-config", "authorization", "cookie", "set-cookie"];

export function maskHeader([name, value]: readonly [string, string]): readonly [string, string] {
    return [name, HEADERS.includes(name.toLowerCase()) && value !== "" ? MASK : value];
}

/**
 * Of JSON, which may have been cut off anywhere: fields such as `"password": "..."`, and variables such as
 * `"DB_PASSWORD=..."`.
 */
export function maskJson(text: string): string {
    return text
        .replace(/"(\w+)"(\s*:\s*)"((?:[^"\\]|\\.)+)("|\\?$)/g, (all, name: string, between: string, _, end: string) =>
            SECRET.test(name) ? `"${name}"${between}"${MASK}${end}` : all,
        )
        .replace(/"(\w+)=((?:[^"\\]|\\.)+)("|\\?$)/g, (all, name: string, _, end: string) =>
            SECRET.test(name) ? `"${name}=${MASK}${end}` : all,
        )
        .replace(/SWMTKN-[\w-]+/g, `SWMTKN-${MASK}`);
}

/** Build arguments are JSON in the query. */
export function maskPath(path: string): string {
    const at = path.indexOf("?");
    if (at < 0) return path;
    const parts = path
        .slice(at + 1)
        .split("&")
        .map(part => {
            const [name = "", value = ""] = part.split("=", 2);
            const plain = decoded(value);
            const masked = SECRET.test(name) && value !== "" ? MASK : maskJson(plain);
            return masked === plain ? part : `${name}=${encodeURIComponent(masked)}`;
        });
    return `${path.slice(0, at)}?${parts.join("&")}`;
}

function decoded(value: string): string {
    try {
        return decodeURIComponent(value.replaceAll("+", " "));
    } catch {
        return value; // the engine will refuse it
    }
}

/** Of a command line's words: `-e TOKEN=...`, and the password of a `docker login`. */
export function maskWords(words: readonly string[]): string[] {
    const isLogin = words.includes("login");
    return words.map((word, at) => {
        const before = words[at - 1] ?? "";
        if (before === "--password" || (isLogin && before === "-p")) return MASK;
        const [, name, value] = /^(?:--)?([\w-]+)=(.+)$/s.exec(word) ?? [];
        return name !== undefined && value !== undefined && SECRET.test(name)
            ? `${word.slice(0, word.length - value.length)}${MASK}`
            : word;
    });
}
