/** The check kind `compose`: a Compose project as it runs, and what its compose file says. */
import { list, msg, type Message, type Translatable } from "../../../../shared/i18n/message";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { downProblem, resourceProblem } from "./down";
import { composeFailures } from "./failures";
import { isFail, readComposeFile } from "./file";
import { projectFor, projectProblem } from "./project";
import { fileProblem } from "./says";
import { serviceProblem } from "./services";
import { isMap } from "./shapes";
import { checkedSchema, type ComposeSpec, type ServiceSpec } from "./spec";
import { pass } from "../../outcome";

export const compose: CheckKind<ComposeSpec> = {
    name: "compose",
    summary: "A Compose project: its services, networks and volumes, and what its compose file says.",
    schema: checkedSchema,
    failures: composeFailures,
    describe,
    run,
};

function describe(spec: ComposeSpec): Translatable {
    const project =
        spec.project === undefined
            ? msg("the compose project")
            : msg("the compose project {name}", { name: spec.project });
    if (spec.down) {
        if (spec.volumes === undefined) return msg("no containers of {project} any more", { project });
        return spec.volumes.length === 0
            ? msg("no containers of {project} any more, and no volumes", { project })
            : msg("no containers of {project} any more, but still its volumes {volumes}", {
                  project,
                  volumes: list(spec.volumes),
              });
    }
    const parts = partsOf(spec);
    if (spec.file && parts.length === 0) {
        const services = isMap(spec.file["services"]) ? Object.keys(spec.file["services"]) : [];
        return services.length === 0
            ? msg("a compose file with {keys}", { keys: list(Object.keys(spec.file).map(key => `\`${key}\``)) })
            : msg(
                  "a compose file with {count, plural, one {the service {services}} other {the services {services}}} as this step asks",
                  { count: services.length, services: list(services) },
              );
    }
    return parts.length === 0
        ? msg("{project}, running", { project })
        : msg("{project} with {parts}", { project, parts: list(parts) });
}

const partsOf = (spec: ComposeSpec): Message[] => [
    ...Object.entries(spec.services ?? {}).map(([name, wanted]) => serviceInWords(name, wanted)),
    ...(spec.networks ?? []).map(name => msg("the network {name}", { name })),
    ...(spec.volumes ?? []).map(name => msg("the volume {name}", { name })),
];

function serviceInWords(service: string, { state = "running", replicas, health }: ServiceSpec): Message {
    if (replicas !== undefined)
        return msg("{replicas, plural, one {# running container} other {# running containers}} of {service}", {
            replicas,
            service,
        });
    if (health === "healthy") return msg("{service} healthy", { service });
    return msg("{state, select, running {{service} running} exited {{service} exited} other {{service} {state}}}", {
        service,
        state,
    });
}

async function run(spec: ComposeSpec, context: CheckContext): Promise<CheckResult> {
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
