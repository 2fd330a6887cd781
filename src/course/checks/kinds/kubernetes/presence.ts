/** An object that is missing, or that should be gone. */
import { closest } from "../../../../shared/text/closest";
import { list, msg, sentences } from "../../../../shared/i18n/message";
import { transient, type Problem } from "../../within";
import type { Api } from "./api";
import { fail } from "./failures";
import { isKind, isTerminating, type ApiObject } from "./objects";
import { labelsOf } from "./service";
import { subjectOf, type KubernetesSpec } from "./spec";
import { podsAreChanging } from "./workload";

export async function missing(spec: KubernetesSpec, api: Api): Promise<Problem> {
    const { kind, name, selector } = spec;
    const others = await api.list(kind);
    const names = others.map(one => one.metadata.name);
    const near = name === undefined ? undefined : closest(name, names);
    const labels = selector === undefined ? [] : labelsOf(others).map(one => `\`${one}\``);
    const object = subjectOf(spec);
    const absent =
        near !== undefined
            ? msg("There is no {object}, but there is {similar}.", { object, similar: near })
            : labels.length > 0
              ? msg("There is no {object}; those that exist have {labels}.", { object, labels: list(labels) })
              : msg("There is no {object}.", { object });
    const coming =
        kind === "Pod"
            ? await podsAreChanging(api)
            : kind === "Job" && name === undefined && (await api.list("CronJob")).length > 0;
    return transient(
        fail("kubernetes.missing", {
            message: sentences(
                absent,
                msg("Create it, or apply its manifest; {command} lists those that exist.", {
                    command: api.kubectl("get", kind.toLowerCase()),
                }),
            ),
            expected: object,
            found: names.length > 0 ? list(names) : msg("none"),
        }),
        coming,
    );
}

export async function stillThere({ kind }: KubernetesSpec, object: ApiObject, api: Api): Promise<Problem> {
    const { name, ownerReferences } = object.metadata;
    const going = await isGoing(object, api);
    const owner = ownerReferences?.[0];
    const advice = going
        ? msg("It is being deleted: wait a moment.")
        : owner
          ? msg("It belongs to the {kind} {name}, which would replace it: delete the workload that it comes from.", {
                kind: owner.kind,
                name: owner.name,
            })
          : msg("Delete it with {command}.", { command: api.kubectl("delete", kind.toLowerCase(), name) });
    return transient(
        fail("kubernetes.still-there", {
            message: sentences(msg("The {kind} {name} is still there.", { kind, name }), advice),
            expected: msg("no such {kind}", { kind }),
            found: name,
        }),
        going,
    );
}

/** An object goes a little later than its owner. `depth`: Pod, ReplicaSet, Deployment is the longest chain. */
async function isGoing(object: ApiObject, api: Api, depth = 2): Promise<boolean> {
    if (isTerminating(object)) return true;
    const reference = object.metadata.ownerReferences?.[0];
    if (depth === 0 || !reference || !isKind(reference.kind)) return false;
    const owner = await api.get(reference.kind, reference.name);
    if (owner?.metadata.uid !== reference.uid) return true;
    return owner.spec?.replicas === 0 || isGoing(owner, api, depth - 1);
}
