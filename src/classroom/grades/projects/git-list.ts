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
import { headingKey, isFilled, valueOf, type Row } from "../roster/cells";
import { GROUP, rolesByHeading, type Role } from "../roster/columns";
import { indexBy } from "../roster/index-by";
import { tidy } from "../roster/names";
import { findHeader, readSheet } from "../roster/sheet";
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

const addressIn = (row: Row): string | undefined => row.find(cell => ADDRESS.test(cell));

/** Who a row is from. Without headings all its cells count, since a first name or a section alone would merge students. */
function ownerIn(rows: readonly Row[], header: Row): (row: Row) => { name: string; id: string } {
    const roles = rolesByHeading(header);
    const team = header.findIndex(heading => GROUP.test(headingKey(heading)));
    // a lab group has many repositories
    const isByTeam = [...indexBy(rows, row => (row[team] ? [row[team]] : [])).values()].every(
        members => new Set(members.map(addressIn)).size === 1,
    );
    return row => {
        if (isByTeam && row[team]) return { name: row[team], id: "" };
        const cells = (...wanted: Role[]): string[] =>
            row.filter((cell, at) => cell && !ADDRESS.test(cell) && wanted.some(role => role === roles[at]));
        const [id = ""] = cells("id", "email");
        const name = cells("name")[0] ?? [...cells("first"), ...cells("last")].join(" ");
        return name ? { name, id } : { name: id || othersIn(row).join(" "), id: "" };
    };
}

const othersIn = (row: Row): string[] => row.filter(cell => cell && !ADDRESS.test(cell));

/** `folder`: for the clones. `ignored`: the rows without an address, apart from a header. Throws as `readSheet` does. */
export function uploadsListed(
    list: Uint8Array,
    folder: string,
    due: Date | undefined,
): { uploads: Upload[]; ignored: string[] } {
    const rows = readSheet(list)
        .rows.map(row => row.flatMap(cell => valueOf(cell).split(/\s+(?=(?:\w+:\/\/|\S+@\S+:))/)))
        .filter(row => row.some(isFilled));
    const listed = rows.filter(addressIn);
    const above = rows.slice(0, Math.max(0, rows.findIndex(addressIn)));
    const header = above[findHeader(above)?.at ?? above.length - 1];
    const ownerOf = ownerIn(listed, header ?? []);
    const inTurn = pLimit(CLONES);
    const uploads = listed.map((row, index): Upload => {
        const address = addressIn(row)!;
        // it may have a password, and goes into the report
        const path = address.replace(/^(https?:\/\/)[^/]*@/, "$1");
        const { name, id } = ownerOf(row);
        const repository = path
            .replace(/(\.git)?\/?$/, "")
            .split(/[/:]/)
            .slice(-2)
            .join("/");
        let entries: Promise<Incoming[]> | undefined;
        return {
            path,
            id,
            submitter: { name: name || repository, folders: othersIn(row) },
            entries: () => (entries ??= inTurn(() => cloned(address, join(folder, String(index)), due))),
        };
    });
    return { uploads, ignored: rows.filter(row => row !== header && !addressIn(row)).map(row => tidy(row.join(" "))) };
}
