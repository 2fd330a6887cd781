/** The command line of `grades`. */
import { parseArgs } from "node:util";
import { SANDBOX_JOBS } from "../authoring/solve/sandbox-router";
import { LATE_POLICIES } from "../classroom/grades/marking/lateness";
import { usage } from "../shared/node/usage";
import { roomForMachines } from "../shared/node/vm-capacity";
import { mirrorFlags, mirrorSettings } from "./mirror";
import { jobsOf, timeLimitOf } from "./replay-flags";
import { sandboxFlags, sandboxSettings } from "./sandboxes";

export type GradesOptions = ReturnType<typeof gradesOptions>;

/** Throws "cli.usage". */
export function gradesOptions(argv: string[]) {
    const { values, positionals } = parseArgs({
        args: argv,
        allowPositionals: true,
        options: {
            course: { type: "string", multiple: true, default: [] },
            lesson: { type: "string", multiple: true, default: [] },
            roster: { type: "string" },
            column: { type: "string" },
            "out-of": { type: "string" },
            late: { type: "string" },
            accept: { type: "string", multiple: true, default: [] },
            refuse: { type: "string", multiple: true, default: [] },
            "accept-unverified": { type: "boolean", default: false },
            output: { type: "string", default: "grades" },
            work: { type: "boolean", default: false },
            json: { type: "boolean", default: false },
            verify: { type: "boolean", default: false },
            "no-verify": { type: "boolean", default: false },
            student: { type: "string", multiple: true },
            jobs: { type: "string" },
            "time-limit": { type: "string" },
            due: { type: "string" },
            "late-percent": { type: "string" },
            "late-days": { type: "string" },
            "from-board": { type: "boolean", default: false },
            "from-students": { type: "boolean", default: false },
            ...sandboxFlags,
            ...mirrorFlags,
        },
    });
    const [source] = positionals;
    if (source === undefined || positionals.length > 1)
        throw usage("grades", "name one folder or zip file of hand-ins");
    for (const name of ["column", "out-of"] as const)
        if (values[name] !== undefined && values.roster === undefined)
            throw usage("grades", `--${name} needs --roster`);
    const maximum = values["out-of"];
    const outOf = maximum === undefined ? undefined : Number(maximum.replace(",", "."));
    if (maximum !== undefined && (!/^\d{1,6}([.,]\d\d?)?$/.test(maximum) || outOf === 0))
        throw usage("grades", "--out-of takes a number above 0 with at most two decimals, such as 20 or 12.5");
    const late = LATE_POLICIES.find(policy => policy === values.late);
    if (late !== values.late) throw usage("grades", `--late takes one of ${LATE_POLICIES.join(", ")}`);
    const stray = (["student", "jobs", "time-limit", "sandboxes"] as const).find(name => values[name] !== undefined);
    if (values.verify && values["no-verify"]) throw usage("grades", "give either --verify or --no-verify");
    const due = values.due === undefined ? undefined : new Date(values.due);
    if (due && (!/^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/.test(values.due!) || Number.isNaN(due.getTime())))
        throw usage("grades", "--due takes a date and a time, such as 2027-03-01T23:59");
    const percent = values["late-percent"];
    if (percent !== undefined && (!due || !/^(100|\d\d?(\.\d\d?)?)$/.test(percent)))
        throw usage("grades", "--late-percent takes a number from 0 to 100, and needs --due");
    const budget = values["late-days"];
    if (budget !== undefined && (!due || !/^\d{1,3}$/.test(budget)))
        throw usage("grades", "--late-days takes a whole number, and needs --due");
    if (values["from-board"] && values["from-students"])
        throw usage("grades", "give either --from-board or --from-students");

    const sandboxes = sandboxSettings("grades", values);
    const { usual, most } = sandboxes ? SANDBOX_JOBS : { usual: 1, most: 16 };
    const jobs = values.jobs === "auto" ? roomForMachines() : jobsOf("grades", values.jobs ?? usual, most);
    return {
        ...values,
        source,
        outOf,
        late,
        jobs,
        sandboxes,
        stray,
        due,
        lateDayBudget: budget === undefined ? undefined : Number(budget),
        terms: due && { due: due.getTime(), latePercent: Number(percent ?? 0) },
        isFromBoard: values["from-students"] ? false : values["from-board"] || undefined,
        mirror: mirrorSettings("grades", values),
        minutes: timeLimitOf("grades", values["time-limit"]),
    };
}
