/** The command line of `npm test`. */
import { parseArgs } from "node:util";
import { usage } from "../../src/host/usage";
import { suiteNames, type SuiteName } from "./suites";

export interface TestOptions {
    all: boolean;
    /** The git revision to compare with; undefined without --changed. */
    since: string | undefined;
    only: SuiteName[] | undefined;
    /** Test files, folders of them, and lessons. */
    words: string[];
    record: boolean;
    list: boolean;
}

/** Throws "cli.usage". */
export function testOptions(argv: string[]): TestOptions {
    const { values, positionals } = parseArgs({
        args: argv,
        allowPositionals: true,
        options: {
            all: { type: "boolean", default: false },
            changed: { type: "boolean", default: false },
            since: { type: "string" },
            only: { type: "string" },
            record: { type: "boolean", default: false },
            list: { type: "boolean", default: false },
        },
    });
    const since = values.since ?? (values.changed ? "main" : undefined);
    if (since !== undefined && values.all) throw usage("test", "choose --all or --changed");
    if (since !== undefined && positionals.length > 0)
        throw usage("test", "--changed does not go with files or lessons; name a git revision with --since");
    const only = values.only?.split(",").map(name => {
        const suite = suiteNames.find(one => one === name);
        if (!suite) throw usage("test", `there is no suite "${name}"; choose from ${suiteNames.join(", ")}`);
        return suite;
    });
    return { all: values.all, since, only, words: positionals, record: values.record, list: values.list };
}
