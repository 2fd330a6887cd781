/** A few npm packages, as the VM image stores them. */
import { createHash } from "node:crypto";
import { manifestOf } from "../../../../../src/image/builder/pins/npm-packages";

const sources = [
    { name: "greet", version: "1.0.0", description: "says hello" },
    {
        name: "greet",
        version: "1.10.0",
        description: "says hello well",
        keywords: ["polite"],
        dependencies: { "@lab/words": "^2.0.0" },
        bin: "cli.js",
    },
    { name: "greet", version: "2.0.0-beta.1" },
    { name: "@lab/words", version: "2.3.0", description: "words to greet with" },
];

export const integrityOf = (bytes: Uint8Array) => `sha512-${createHash("sha512").update(bytes).digest("base64")}`;

/** `pack` makes a package's tarball from its package.json. */
export function npmIndexFiles(pack: (source: (typeof sources)[number]) => Buffer): Map<string, Buffer> {
    const files = new Map<string, Buffer>();
    const packages: Record<string, unknown[]> = {};
    for (const source of sources) {
        const file = `${source.name.replace("@", "").replace("/", "-")}-${source.version}.tgz`;
        const bytes = pack(source);
        files.set(`internet/node/${file}`, bytes);
        const entry = {
            manifest: manifestOf({ ...source }),
            file,
            bytes: bytes.length,
            unpackedBytes: 100,
            fileCount: 3,
            integrity: integrityOf(bytes),
            shasum: createHash("sha1").update(bytes).digest("hex"),
        };
        (packages[source.name] ??= []).push(entry);
    }
    files.set("internet/node/index.json", Buffer.from(JSON.stringify({ packages })));
    return files;
}
