/** A list of git addresses, each with the student's or team's name or ID. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import { gitFolderOf, isHistory } from "../../../course/workspace/transfer/git-history";
import type { Incoming } from "../../../course/workspace/transfer/incoming";
import { encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { commitEntries } from "../../git/commit-files";
import { runGit } from "../../git/run-git";
import { valueOf } from "../roster/cells";
import { tidy } from "../roster/names";
import { readSheet } from "../roster/sheet";
import { folderEntries } from "./entries";
import type { Upload } from "./uploads";

const ADDRESS = /^((https?|ssh|git):\/\/|\w[\w.-]*@\w[\w.-]*:)\S+$/;

/** The instructor's own settings, for their login. No address can name a file on this computer, or a program. */
const cloning = (): NodeJS.ProcessEnv => ({
    ...process.env,
    GIT_ALLOW_PROTOCOL: "https:http:ssh:git",
    GIT_TERMINAL_PROMPT: "0",
});

const CLONES = 4;

async function historyOf(repository: string, commit: string): Promise<Incoming[]> {
    const head = encodeText(`${commit}\n`);
    const stored = (await folderEntries(repository)).map(entry => ({ ...entry, path: `.git/${entry.path}` }));
    return [
        ...stored.filter(({ path }) => isHistory(path) && path !== ".git/HEAD"),
        { kind: "file", path: ".git/HEAD", size: head.byteLength, read: () => Promise.resolve(head) },
    ];
}

async function cloned(address: string, folder: string, due: Date | undefined): Promise<Incoming[]> {
    await rm(folder, { recursive: true, force: true });
    await runGit(["clone", "--quiet", "--bare", "--template=", "--", address, folder], {
        env: cloning(),
        milliseconds: 300_000,
    });
    const before = due ? [`--min-age=${Math.floor(due.getTime() / 1_000)}`] : [];
    const commit = (await runGit(["--git-dir", folder, "rev-list", "-1", "--first-parent", ...before, "HEAD"]))
        .toString()
        .trim();
    if (commit === "")
        throw new DrydockError(
            "project.no-commit",
            "The repository has no commit before the due date.",
            "Review it by hand.",
        );
    const files = (await commitEntries(folder, commit)).filter(({ path }) => !gitFolderOf(path));
    return [...files, ...(await historyOf(folder, commit))];
}

/** `folder`: for the clones. `ignored`: the rows without an address, apart from a header. Throws as `readSheet` does. */
export function uploadsListed(
    list: Uint8Array,
    folder: string,
    due: Date | undefined,
): { uploads: Upload[]; ignored: string[] } {
    const rows = readSheet(list)
        .rows.map(row => row.flatMap(cell => valueOf(cell).split(/\s+(?=\S+:)/)).filter(Boolean))
        .filter(row => row.length > 0);
    const inTurn = pLimit(CLONES);
    const uploads = rows.flatMap((row, index): Upload[] => {
        const address = row.find(cell => ADDRESS.test(cell));
        if (address === undefined) return [];
        // it may have a password, and goes into the report
        const path = tidy(address.replace(/^(https?:\/\/)[^/]*@/, "$1"));
        const names = row.filter(cell => !ADDRESS.test(cell)).map(tidy);
        const name =
            names[0] ??
            path
                .replace(/(\.git)?\/?$/, "")
                .split(/[/:]/)
                .slice(-2)
                .join("/");
        let entries: Promise<Incoming[]> | undefined;
        return [
            {
                path,
                submitter: { name, folders: names },
                entries: () => (entries ??= inTurn(() => cloned(address, join(folder, String(index)), due))),
            },
        ];
    });
    return {
        uploads,
        ignored: rows
            .slice(1)
            .filter(row => !row.some(cell => ADDRESS.test(cell)))
            .map(row => tidy(row.join(" "))),
    };
}
