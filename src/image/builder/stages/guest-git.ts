import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readDeb, writeDeb } from "../formats/deb-file";
import { changedDeb } from "../formats/deb-repack";
import { ARCHITECTURE } from "../pins/debian";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/**
 * git as debian.lab has it. Debian's own package brings Perl, which every site would have to carry. Output: git.deb, not
 * compressed.
 */
export function guestGitStage({ workshop, lock, wishes, debian }: Inputs): Stage {
    const git = lock.debian.archive.git!;
    const changes = { needs: wishes.archiveNeeds.git, without: wishes.archiveWithout.git };
    return defineStage(workshop, {
        name: "guest-git",
        code: [import.meta.filename],
        inputs: [ARCHITECTURE, git, JSON.stringify(changes)],
        needs: [],
        async run({ out }) {
            const [file] = await (await debian()).files({ git });
            await writeFile(join(out, "git.deb"), await writeDeb(changedDeb(await readDeb(file!), changes)));
        },
    });
}
