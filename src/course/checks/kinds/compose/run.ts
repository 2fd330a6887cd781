/** Runs a `compose` check. The page loads this with the first one. */
import { list, msg } from "../../../../shared/i18n/message";
import type { CheckContext, CheckResult } from "../../check";
import { pass } from "../../outcome";
import { downProblem, resourceProblem } from "./down";
import { isFail, readComposeFile } from "./file";
import { projectFor, projectProblem } from "./project";
import { fileProblem } from "./says";
import { serviceProblem } from "./services";
import type { ComposeSpec } from "./spec";
import { partsOf } from "./words";

export async function run(spec: ComposeSpec, context: CheckContext): Promise<CheckResult> {
    const read = await readComposeFile(spec.dir ?? ".", context);
    if (spec.file) {
        const problem = isFail(read) ? read : fileProblem(spec.file, read);
        if (problem) return problem;
    }
    const file = isFail(read) ? undefined : read;
    const project = await projectFor(spec, file, context);
    if (spec.down)
        return (
            (await downProblem(spec.volumes, project, context)) ??
            pass(msg("The project {project} no longer has any containers.", { project: project.name }))
        );
    const { services, networks, volumes } = spec;
    if (services === undefined && networks === undefined && volumes === undefined && spec.project === undefined)
        return pass(msg("{file} says what this step asks for.", { file: file!.path }));
    const problem = await projectProblem(spec, project, context);
    // Without a file there is nothing to start, and that is the thing to say first.
    if (problem) return isFail(read) && problem.code === "compose.not-started" ? read : problem;
    for (const [name, wanted] of Object.entries(services ?? {})) {
        const lacking = await serviceProblem(name, wanted, project, context);
        if (lacking) return lacking;
    }
    const parts = partsOf(spec);
    return (
        (await resourceProblem("networks", networks ?? [], project, context, false)) ??
        (await resourceProblem("volumes", volumes ?? [], project, context, false)) ??
        pass(
            parts.length === 0
                ? msg("The project {project} has containers.", { project: project.name })
                : msg("The project {project} has {parts}.", { project: project.name, parts: list(parts) }),
        )
    );
}
