/** A check that its author types: one entry below `expect`, or several. */
import { suggestion } from "../../shared/text/closest";
import { DrydockError } from "../../shared/errors";
import { checkKinds } from "../../course/checks/registry";
import type { Expectation } from "../../course/format/lesson";
import { YamlFile } from "../../course/format/yaml/yaml-file";
import { formatProblems } from "../lint/lint";

/** Throws "try-check.mistakes", which names the lines as the linter does. */
export function typedChecks(text: string): Expectation[] {
    const yaml = new YamlFile("your check", text);
    const listed = Array.isArray(yaml.value);
    const checks: Expectation[] = [];
    for (const [index, entry] of [yaml.value].flat().entries()) {
        const path = listed ? [index] : [];
        const [kind, ...others] = typeof entry === "object" && entry !== null ? Object.keys(entry) : [];
        if (yaml.problems.length > 0) break;
        if (kind === undefined || others.length > 0) {
            const advice = "Write it as in checks.yaml: `http: { port: 8000, status: 200 }`.";
            yaml.problem(path, "lesson.bad-value", "This is not one check with its fields.", advice);
            continue;
        }
        const known = checkKinds.get(kind);
        const there = [...checkKinds.keys()].sort();
        if (!known)
            yaml.problem(path, "lesson.unknown-check", `There is no check kind "${kind}".`, suggestion(kind, there));
        else {
            const spec = yaml.check(known.schema, [...path, kind], (entry as Record<string, unknown>)[kind]);
            checks.push({ kind, spec });
        }
    }
    if (yaml.problems.length === 0) return checks;
    throw new DrydockError(
        "try-check.mistakes",
        formatProblems(yaml.problems),
        "`npm run drydock -- docs` lists the fields of each check.",
    );
}
