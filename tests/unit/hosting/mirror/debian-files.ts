/** A Debian archive with one package, as an upstream serves it. */
import { gzipSync } from "node:zlib";
import { xz } from "@napi-rs/lzma";
import { sha256 } from "../../sandbox/internet/package-indexes/wheels";
import type { Served } from "./upstream";

export const DEB = "pool/main/t/tool/tool_1+b1_i386.deb";

export function debianFiles({ origin = "Debian", packing = "gz", port = "i386", padding = "" } = {}): Record<
    string,
    Served
> {
    const deb = DEB.replace("i386", port);
    const text = `Package: other\nFilename: pool/main/o.deb\nSHA256: ${sha256("o")}\n\nPackage: tool\nFilename: ${deb}\nSHA256: ${sha256("deb")}\n${padding}`;
    const list = packing === "gz" ? gzipSync(text) : xz.compressSync(text);
    const name = `main/binary-${port}/Packages.${packing}`;
    return {
        "/debian/dists/trixie/InRelease": `Origin: ${origin}\nSHA256:\n ${sha256(list)} ${list.length} ${name}\n`,
        [`/debian/dists/trixie/${name}`]: list,
        [`/debian/dists/trixie/main/binary-${port}/by-hash/SHA256/${sha256(list)}`]: list,
        [`/debian/${deb}`]: "deb",
        "/debian/pool/main/t/tool/tool_1_amd64.deb": "unlisted",
    };
}
