import type { GoComponent } from "../components";

const BUILD_INFO = Buffer.from("\xff Go buildinf:", "latin1");
/** Go's version follows a header of this many bytes, with its length in front; then comes the list of modules. */
const HEADER_BYTES = 32;
const LONGEST_LIST = 65_536;

/** What `go version -m` prints of a program; undefined if it is not written in Go. */
export function goBuildOf(program: Buffer): { go: string; modules: GoComponent[] } | undefined {
    for (let at = program.indexOf(BUILD_INFO); at >= 0; at = program.indexOf(BUILD_INFO, at + 1)) {
        const text = program.toString("latin1", at + HEADER_BYTES, at + HEADER_BYTES + LONGEST_LIST);
        const go = text.slice(1, 1 + text.charCodeAt(0));
        if (!go.startsWith("go1")) continue;
        const modules = [...text.matchAll(/^dep\t(\S+)\t(\S+)\t(h1:\S+)/gm)].map(
            ([, name, version, sum]): GoComponent => ({ kind: "go", name: name!, version: version!, sum }),
        );
        return { go: go.slice(2), modules };
    }
    return undefined;
}
