import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { repackWithZstd } from "../formats/deb-file";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Inputs } from "./inputs";

/** git as debian.lab has it. Debian's own package brings Perl, which every site would have to carry. Output: git.deb. */
export function guestGitStage({ workshop, lock, wishes, debian }: Inputs): Stage {
    const git = lock.debian.archive.git!;
    const changes = { needs: { git: wishes.archiveNeeds.git! }, without: wishes.archiveWithout.git! };
    return defineStage(workshop, {
        name: "guest-git",
        code: [import.meta.filename],
        inputs: [git, JSON.stringify(changes)],
        needs: [],
        async run(context) {
            await (await debian()).download({ git }, context.out);
            const original = join(context.out, (await readdir(context.out))[0]!);
            await repackWithZstd(original, join(context.out, "git.deb"), changes, context);
            await rm(original);
        },
    });
}
