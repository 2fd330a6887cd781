/** A list of git addresses, each with the student's or team's name or ID, and perhaps the commit to mark. */
import { join } from "node:path";
import pLimit from "p-limit";
import { DrydockError } from "../../../shared/errors";
import { withLateDays } from "../marking/assessment";
import { headingKey, isBlank, isFilled, valueOf, type Row } from "../roster/cells";
import { GROUP, rolesByHeading, SECTION, type Role } from "../roster/columns";
import { isMisread } from "../roster/encoding";
import { isPlaceholder } from "../roster/groups";
import { indexBy } from "../roster/index-by";
import { tidy } from "../roster/names";
import { findHeader, readSheet } from "../roster/sheet";
import { cloneCommit } from "./clone";
import { isLateDays, lateDaysIn, type Deadline } from "./late-days";
import type { Upload } from "./uploads";

const ADDRESS = /^((https?|ssh|git):\/\/|\w[\w.-]*@\w[\w.-]*:)\S+$/;

/** Headings, as `headingKey` returns them. */
const STARTER = /\b(starter|template|skeleton|upstream|vorlage)|^assignment (url|link)$/;
const REPOSITORY = /\b(repo|git|submission)/;
const COMMIT = /^((submitted|submission|final|git) ?)?(commit ?(id|hash|sha|url|link)?|sha ?1?|hash|revision|tag)$/;

const CLONES = 4;

const isAddress = (cell: string): boolean => ADDRESS.test(cell);

interface Listed {
    row: Row;
    address: string;
    commit: string;
    /** The cells that may say whose it is. */
    others: string[];
}

/** `repositories`: the columns with such a heading. undefined for a row without a repository. Throws "grades.list-unclear". */
function listedIn(
    row: Row,
    number: number,
    headings: readonly string[],
    repositories: readonly number[],
): Listed | undefined {
    const column = headings.findIndex(heading => COMMIT.test(heading));
    const at = column < 0 ? row.findIndex(cell => /^[\da-f]{40}$/i.test(cell)) : column;
    const candidates = [...row.keys()].filter(
        place => place !== at && isAddress(row[place]!) && !STARTER.test(headings[place] ?? ""),
    );
    const own = candidates.filter(place => repositories.length === 0 || repositories.includes(place));
    const [address, other] = new Set(own.map(place => row[place]!));
    if (other !== undefined)
        throw new DrydockError(
            "grades.list-unclear",
            `Row ${number} of the list has two addresses: ${withoutLogin(address!)} and ${withoutLogin(other)}.`,
            'Give the heading "Repository" to the column of the students\' work, and to no other.',
        );
    if (address === undefined) return undefined;
    const commit = isBlank(row[at] ?? "") ? "" : row[at]!.replace(/^https?:.*\/commits?\//, "");
    return {
        row,
        address,
        commit,
        others: row.filter((cell, place) => cell && place !== at && !isAddress(cell) && !isLateDays(headings[place])),
    };
}

/** An address may have a password, and goes into the report. */
const withoutLogin = (text: string): string => text.replace(/(https?:\/\/)[^/\s]*@/g, "$1");

/** Who a row is from. Without headings all its cells count, since a first name or a section alone would merge students. */
function ownerIn(all: readonly Listed[], header: Row): (listed: Listed) => { name: string; id: string } {
    const roles = rolesByHeading(header);
    const [group, section] = [GROUP, SECTION].map(kind => header.findIndex(cell => kind.test(headingKey(cell))));
    const groupOf = ({ row }: Listed): string => (isPlaceholder(row[group!] ?? "") ? "" : row[group!]!);
    const groups = indexBy(all, one => (groupOf(one) ? [groupOf(one)] : []));
    const shareOne = (members: readonly Listed[]): boolean => new Set(members.map(one => one.address)).size === 1;
    const teamOf = (one: Listed): string =>
        one.row[section!] && !shareOne(groups.get(groupOf(one))!)
            ? `${one.row[section!]!} / ${groupOf(one)}`
            : groupOf(one);
    // a lab group has many repositories
    const isByTeam = [...indexBy(all.filter(groupOf), one => [teamOf(one)]).values()].every(shareOne);
    return listed => {
        if (isByTeam && groupOf(listed)) return { name: teamOf(listed), id: "" };
        const cells = (...wanted: Role[]): string[] =>
            listed.row.filter((cell, at) => cell && !isAddress(cell) && wanted.some(role => role === roles[at]));
        const [id = ""] = [...cells("id"), ...cells("email")];
        const name = cells("name")[0] ?? [...cells("first"), ...cells("last")].join(" ");
        return name
            ? { name, id }
            : { name: id || listed.others.filter(cell => !isPlaceholder(cell)).join(" "), id: "" };
    };
}

/**
 * `folder`: for the clones. `ignored`: the rows without an address, apart from a header. Throws "grades.list-unclear", and as
 * `readSheet` does.
 */
export function uploadsListed(
    list: Uint8Array,
    folder: string,
    deadline: Deadline,
): { uploads: Upload[]; ignored: string[] } {
    const sheet = readSheet(list, { name: "The list" });
    const rows = sheet.rows
        .map(row => row.map(valueOf))
        // in plain text, only spaces stand before the address
        .map(row => (row.some(isAddress) ? row : row.flatMap(cell => cell.split(/\s+(?=(?:\w+:\/\/|\S+@\S+:))/))));
    const first = rows.findIndex(row => row.some(isAddress));
    const above = rows.slice(0, Math.max(0, first)).filter(row => row.some(isFilled));
    const header = above[findHeader(above)?.at ?? above.length - 1] ?? [];
    const headings = header.map(headingKey);
    const repositories = headings.flatMap((heading, at) =>
        REPOSITORY.test(heading) &&
        !STARTER.test(heading) &&
        !COMMIT.test(heading) &&
        rows.some(row => isAddress(row[at] ?? ""))
            ? at
            : [],
    );
    const found = rows.map((row, at) => listedIn(row, at + 1, headings, repositories));
    const listed = found.filter(one => one !== undefined);
    const ownerOf = ownerIn(listed, header);
    const inTurn = pLimit(CLONES);
    const uploads = listed.map((one, index): Upload => {
        const path = withoutLogin(one.address);
        const { name, id } = ownerOf(one);
        if (isMisread(name, sheet.encoding))
            throw new DrydockError(
                "grades.list-unclear",
                `The list is not in UTF-8, UTF-16 or Windows-1252: the name in row ${found.indexOf(one) + 1} reads "${name}".`,
                'Save it as "CSV UTF-8".',
            );
        const repository = path
            .replace(/(\.git)?\/?$/, "")
            .split(/[/:]/)
            .slice(-2)
            .join("/");
        const lateDays = lateDaysIn(one.row, found.indexOf(one) + 1, headings, deadline);
        const terms = withLateDays({ due: deadline.due?.getTime() ?? null, latePercent: 0 }, lateDays?.spent ?? 0);
        const due = terms.due === null ? undefined : new Date(terms.due);
        let clone: ReturnType<typeof cloneCommit> | undefined;
        const cloned = () =>
            (clone ??= inTurn(() => cloneCommit(one.address, join(folder, String(index)), { named: one.commit, due })));
        return {
            path,
            id,
            submitter: { name: name || repository, folders: one.others },
            entries: async () => (await cloned()).entries,
            commit: async () => ({ ...(await cloned()).commit, ...(lateDays && { lateDays }) }),
        };
    });
    const ignored = rows.filter((row, at) => row !== header && !found[at] && row.some(isFilled));
    return { uploads, ignored: ignored.map(row => withoutLogin(tidy(row.join(" ")))) };
}
