/** `image prune` */
import { createInterface } from "node:readline/promises";
import { parseArgs } from "node:util";
import { usage } from "../../../shared/node/usage";
import { english } from "../../../shared/i18n/translate";
import { planPruning, prune, type Pruning, type StoredBase } from "../../../image/builder/stage-runner/prune";
import { megabytes } from "../../../image/builder/stage-runner/reporter";

export async function pruneCommand(argv: string[]): Promise<number> {
    const { values } = parseArgs({
        args: argv,
        options: {
            keep: { type: "string", default: "3" },
            "dry-run": { type: "boolean", default: false },
            yes: { type: "boolean", default: false },
        },
    });
    const keep = Number(values.keep);
    if (!Number.isInteger(keep) || keep < 1) throw usage("image", "--keep takes a whole number, at least 1");
    const pruning = await planPruning(keep);
    console.log(costOf(pruning));
    const amount = `${english("{count} {count, plural, one {folder} other {folders}}", { count: pruning.folders.length })}, ${megabytes(pruning.bytes)}`;
    if (values["dry-run"]) {
        console.log(`Would remove ${amount}.`);
        return 0;
    }
    if (pruning.lost.length > 0 && !values.yes && process.stdin.isTTY && !(await agrees(`Remove ${amount}? [y/N] `))) {
        console.log("Nothing was removed.");
        return 0;
    }
    await prune(pruning);
    console.log(`Removed ${amount}.`);
    return 0;
}

function costOf({ lost, kept }: Pruning): string {
    const row = (fate: string) => (base: StoredBase) =>
        `  ${fate.padEnd(6)} ${base.isBare ? "bare base" : "base"} ${base.id.slice(0, 12)}, ${base.inUse ? "in use" : `last used ${new Date(base.used).toISOString().slice(0, 10)}`}`;
    const cost =
        lost.length === 0
            ? "No base is removed, so every student's checkpoint still resumes."
            : `Checkpoints saved on ${lost.length === 1 ? "the removed base" : "a removed base"} will no longer resume, and a base cannot be built again. Those students lose their containers, images and volumes; their files and progress carry over.`;
    return [...kept.map(row("keep")), ...lost.map(row("remove")), cost].join("\n");
}

async function agrees(question: string): Promise<boolean> {
    const terminal = createInterface({ input: process.stdin, output: process.stdout });
    try {
        return /^y(es)?$/i.test((await terminal.question(question)).trim());
    } finally {
        terminal.close();
    }
}
