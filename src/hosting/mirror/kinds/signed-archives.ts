/** The archives of Alpine and Ubuntu, unchanged. apk and apt check them against the keys in their own image. */
import { noSuchFile, type Resolver, type Source } from "../source";

const archive =
    (lists: RegExp, packages: RegExp) =>
    (source: Source): Resolver =>
    async path => {
        const content = () => source.client.get(path);
        if (packages.test(path)) return source.fixed(path, content);
        if (lists.test(path)) return source.changing(path, content);
        throw noSuchFile();
    };

export const alpine = archive(/^[\w.-]+\/\w+\/x86(_64)?\/APKINDEX\.tar\.gz$/, /^[\w.-]+\/\w+\/x86(_64)?\/[^/]+\.apk$/);

export const ubuntu = archive(/^dists\//, /^pool\/.+\.deb$|^dists\/.+\/by-hash\/SHA256\/[0-9a-f]{64}$/);
