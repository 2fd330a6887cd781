/** The part of a .git folder that is only data. Its settings and hooks could run programs, so they are never taken. */

const IN_GIT = /^((?:.*?\/)?\.git)\/(.+)$/;

const HISTORY =
    /^(HEAD|index|packed-refs|shallow|(refs|logs)\/.+|objects\/([0-9a-f]{2}\/[0-9a-f]+|pack\/pack-[0-9a-f]+\.(pack|idx)))$/;

/** The .git folder that a path is in. */
export const gitFolderOf = (path: string): string | undefined => IN_GIT.exec(path)?.[1];

export const isHistory = (path: string): boolean => HISTORY.test(IN_GIT.exec(path)?.[2] ?? "");

/** git takes no folder for a repository without these, even if they are empty. */
export const requiredFolders = (paths: readonly string[]): string[] =>
    [...new Set(paths.flatMap(path => gitFolderOf(path) ?? []))].flatMap(folder => [
        `${folder}/objects`,
        `${folder}/refs`,
    ]);
