import { VM, type Place } from "../../../shared/domain/hosts";
import { parseDocument } from "../markdown/document";
import type { Lesson, Problem, Step } from "../lesson";
import { parseLink } from "../markdown/links";
import { solveActions } from "../solve-script";
import type { YamlFile } from "../yaml/yaml-file";
import { hostsOf } from "./cluster";

/** Steps that name a host which the lesson does not declare. */
export function unknownHosts({ cluster, steps }: Lesson, header: YamlFile): Problem[] {
    const hosts = hostsOf(cluster);
    const known: readonly Place[] = hosts.length > 0 ? [...hosts, VM] : [];
    return steps.flatMap(step =>
        [...new Set(placesOf(step))]
            .filter(place => !known.includes(place))
            .map(place => ({
                file: header.file,
                line: header.lineOf(["cluster"]),
                code: "lesson.unknown-host",
                message: `The step "${step.id}" names ${place}, but the lesson has ${hosts.length || "no"} hosts.`,
                advice: "Declare the hosts in the front matter: cluster: { hosts: 3 }",
            })),
    );
}

function placesOf({ prose, after = "", expect, hidden, solve, wrong = [], accepts = [] }: Step): Place[] {
    const lines = [
        ...solve,
        ...wrong.flatMap(({ run, undo }) => [...run, ...undo]),
        ...accepts.flatMap(({ run }) => run),
    ];
    const { fences, links } = parseDocument(`${prose}\n\n${after}`);
    return [
        ...[...expect, ...(hidden?.expect ?? [])].map(({ on }) => on),
        ...fences.map(({ action }) => (action.kind === "run" ? action.on : undefined)),
        ...links.map(({ address }) => parseLink(address)).map(link => (link?.kind === "port" ? link.on : undefined)),
        ...solveActions(lines).map(action => (action.kind === "type" ? action.on : undefined)),
    ].filter(place => place !== undefined);
}
