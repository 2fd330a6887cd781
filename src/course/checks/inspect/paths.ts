/** Paths as Docker cleans them. */

/** "./a//b/../c/" -> "a/c"; "./" -> "." */
export function cleanPath(path: string): string {
    const isAbsolute = path.startsWith("/");
    const parts: string[] = [];
    for (const part of path.split("/")) {
        if (part === "" || part === ".") continue;
        if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
        else if (part !== ".." || !isAbsolute) parts.push(part);
    }
    return isAbsolute ? `/${parts.join("/")}` : parts.join("/") || ".";
}

/** "./page" in /workspace/app -> "/workspace/app/page" */
export const absolutePath = (folder: string, path: string): string =>
    cleanPath(path.startsWith("/") ? path : `${folder}/${path}`);

/** Relative to the folder if it lies in it, else absolute. */
export function pathFrom(folder: string, path: string): string {
    const whole = absolutePath(folder, path);
    const prefix = folder.endsWith("/") ? folder : `${folder}/`;
    return whole === folder ? "." : whole.startsWith(prefix) ? whole.slice(prefix.length) : whole;
}

export const samePath = (one: string, other: string): boolean =>
    one === other || (one !== "" && other !== "" && cleanPath(one) === cleanPath(other));
