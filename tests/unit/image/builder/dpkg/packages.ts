import type { Deb } from "../../../../../src/image/builder/formats/deb-file";
import { fieldsOf } from "../../../../../src/image/builder/formats/deb-repository";
import { entriesOf } from "../../../../../src/image/builder/tree/tar";
import { Tree } from "../../../../../src/image/builder/tree/tree";

interface Parts {
    /** More lines of its control file. */
    fields?: string;
    /** Text by path; "-> target" is a link. */
    files?: Record<string, string | Buffer>;
    /** The other files of its control archive. */
    control?: Record<string, string>;
}

export function deb(name: string, { fields = "", files = {}, control = {} }: Parts = {}): Deb {
    const tree = new Tree();
    for (const [path, content] of Object.entries(files))
        if (typeof content === "string" && content.startsWith("-> ")) tree.symlink(path, content.slice(3));
        else tree.write(path, content);
    const paragraph = `Package: ${name}\nVersion: 1\nArchitecture: i386\n${fields}`;
    return {
        name,
        version: "1",
        control: fieldsOf(paragraph),
        controlFiles: new Map(
            Object.entries({ control: paragraph, ...control }).map(([file, text]) => [file, Buffer.from(text)]),
        ),
        entries: [{ path: "/", node: new Tree().root }, ...entriesOf(tree)],
    };
}

export const snippet = (helper: string, text: string): string =>
    `#!/bin/sh\nset -e\n# Automatically added by ${helper}/13\n${text}\n# End automatically added section\n`;

export function targetOf(tree: Tree, path: string): string | undefined {
    const node = tree.get(path);
    return node?.kind === "link" ? node.target : undefined;
}
