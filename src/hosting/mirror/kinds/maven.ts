/** The paths of a Maven repository: releases, and the lists of their versions. */
import { readFile } from "node:fs/promises";
import { noSuchFile, textContent, type Resolver, type Source } from "../source";

export function maven(source: Source): Resolver {
    const { client } = source;
    const resolve = async (path: string): Promise<string> => {
        // a public repository has no snapshots: they would be somebody's own
        if (!/^[\w.+~-]+(\/[\w.+~-]+){2,}$/.test(path) || /-SNAPSHOT/i.test(path)) throw noSuchFile();
        const isList = /\/maven-metadata\.xml(\.\w+)?$/.test(path);
        const keep = isList ? source.changing.bind(source) : source.fixed.bind(source);
        const algorithm = /\.(md5|sha1|sha256|sha512)$/.exec(path)?.[1];
        if (algorithm)
            return keep(path, async () => {
                const hex = /\b[0-9a-f]{32,128}\b/i.exec((await client.text(path)).text)?.[0];
                if (!hex) throw client.unreadable(new Error(`a .${algorithm} file holds no hash`));
                return textContent(hex.toLowerCase());
            });
        // SHA-1 is the only hash that every artifact has
        return keep(path, async () =>
            source.verified(path, "sha1", await readFile(await resolve(`${path}.sha1`), "utf8")),
        );
    };
    return resolve;
}
