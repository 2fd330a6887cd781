/** The command line of `npm test`. */
import { parseArgs } from "node:util";
import { usage } from "../../src/shared/node/usage";
import { suiteNames, type SuiteName } from "./suites";

export interface TestOptions {
    all: boolean;
    due: boolean;
    /** The git revision to compare with; undefined without --changed. */
    since: string | undefined;
    only: SuiteName[] | undefined;
    /** Test files, folders of them, and lessons. */
    words: string[];
    /** Seconds. */
    budget: number | undefined;
    record: boolean;
    list: boolean;
    status: boolean;
}

/** Minutes: a week, which a timer can still count. */
const LONGEST_BUDGET = 10_080;

function budgetOf(minutes: string): number {
    if (/^\d+(\.\d+)?$/.test(minutes) && Number(minutes) <= LONGEST_BUDGET) return Number(minutes) * 60;
    throw usage("test", `--budget takes a number of minutes from 0 to ${LONGEST_BUDGET}`);
}

/** Throws "cli.usage". */
export function testOptions(argv: string[]): TestOptions {
    const flag = { type: "boolean", default: false } as const;
    const { values, positionals } = parseArgs({
        args: argv,
        allowPositionals: true,
        options: {
            all: flag,
            changed: flag,
            due: flag,
            since: { type: "string" },
            only: { type: "string" },
            budget: { type: "string" },
            record: flag,
            list: flag,
            status: flag,
        },
    });
    const { all, due, list, status } = values;
    const since = values.since ?? (values.changed ? "main" : undefined);
    if (since !== undefined && all) throw usage("test", "choose --all or --changed");
    if (due && (all || since !== undefined || positionals.length > 0))
        throw usage("test", "--due does not go with --all, --changed, files or lessons");
    if (status && (due || values.record || (since ?? values.budget) !== undefined))
        throw usage("test", "--status runs nothing, and goes only with --only, files and lessons");
    if (since !== undefined && positionals.length > 0)
        throw usage("test", "--changed does not go with files or lessons; name a git revision with --since");
    const only = values.only?.split(",").map(name => {
        const suite = suiteNames.find(one => one === name);
        if (!suite) throw usage("test", `there is no suite "${name}"; choose from ${suiteNames.join(", ")}`);
        return suite;
    });
    const budget = values.budget === undefined ? undefined : budgetOf(values.budget);
    return { all, due, since, only, words: positionals, budget, record: values.record || all, list, status };
}
