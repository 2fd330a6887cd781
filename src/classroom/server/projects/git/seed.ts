/** A repository's first commit, as input for `git fast-import`. */
import { forLinux, type ProjectFiles } from "../../../../course/project/submitted-files";
import { STARTER_TAG } from "../../../../shared/domain/class-git";

/** The same for every team, so that a student who changes teams can merge their work. */
export function seedFrom(starter: ProjectFiles): Buffer {
    const data = (bytes: Buffer): Buffer[] => [Buffer.from(`data ${bytes.byteLength}\n`), bytes, Buffer.from("\n")];
    const files = [...starter].flatMap(([path, written]) => {
        const { content, mode } = forLinux(path, written);
        return [Buffer.from(`M ${mode.toString(8)} inline ${JSON.stringify(path)}\n`), ...data(Buffer.from(content))];
    });
    return Buffer.concat([
        Buffer.from("commit refs/heads/main\ncommitter Drydock <drydock@class.internal> 946684800 +0000\n"),
        ...data(Buffer.from("Add the starter files\n")),
        ...files,
        Buffer.from(`reset refs/tags/${STARTER_TAG}\nfrom refs/heads/main\n`),
    ]);
}
