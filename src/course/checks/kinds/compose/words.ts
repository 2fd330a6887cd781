/** What a `compose` check looks for, in a student's words. */
import { list, msg, type Message, type Translatable } from "../../../../shared/i18n/message";
import { isMap } from "./shapes";
import type { ComposeSpec, ServiceSpec } from "./spec";

export function describe(spec: ComposeSpec): Translatable {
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

export const partsOf = (spec: ComposeSpec): Message[] => [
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
