/** How lock files pin the files of Debian's archive: "SHA-256 size path", like a line of a Release file. */
import * as v from "valibot";
import type { ArchiveFile } from "../debian";

export const fileLine = v.pipe(v.string(), v.regex(/^[0-9a-f]{64} \d+ pool(\/\w[\w.+~-]*)+$/));

/** The key of a package's or a source package's files. */
export const pinOf = (name: string, version: string): string => `${name}=${version}`;

export const lineOf = ({ sha256, bytes, path }: ArchiveFile): string => `${sha256} ${bytes} ${path}`;

export function parseFileLine(line: string): ArchiveFile {
    const [sha256, bytes, path] = line.trim().split(/\s+/) as [string, string, string];
    return { path, bytes: Number(bytes), sha256 };
}
