/** Compares the image and the fields of an object with what a lesson asks for. */
import { sameImage } from "../../../../shared/domain/image-reference";
import { list, msg, sentences } from "../../../../shared/i18n/message";
import { firstLines, type Fail } from "../../outcome";
import { gravest, transient, type Problem } from "../../within";
import type { Api } from "./api";
import { fail } from "./failures";
import { containersOf, type ApiObject } from "./objects";
import { sameValue } from "./quantity";
import type { KubernetesSpec } from "./spec";

export function imageProblem({ kind, image }: KubernetesSpec, object: ApiObject, api: Api): Fail | undefined {
    const containers = containersOf(object);
    if (image === undefined || containers.some(one => sameImage(one.image ?? "", image))) return undefined;
    const { name } = object.metadata;
    const images = containers.flatMap(one => one.image ?? []);
    const found = images.length > 0 ? list(images) : msg("no image");
    const container = containers.length === 1 ? containers[0]!.name : "CONTAINER";
    const advice = ["Deployment", "StatefulSet", "DaemonSet", "CronJob"].includes(kind)
        ? msg("Change it in the manifest and apply that, or run {command}.", {
              command: api.kubectl("set", "image", `${kind.toLowerCase()}/${name}`, `${container}=${image}`),
          })
        : object.metadata.ownerReferences
          ? msg("Change it in the workload that created it.")
          : msg("Delete it, and create it again with that image.");
    return fail("kubernetes.wrong-image", {
        message: sentences(
            images.length > 0
                ? msg("The {kind} {name} has {found}, but this step asks for {image}.", { kind, name, found, image })
                : msg("The {kind} {name} has no image, but this step asks for {image}.", { kind, name, image }),
            advice,
        ),
        expected: image,
        found,
    });
}

export function fieldsProblem({ kind, fields = {} }: KubernetesSpec, object: ApiObject, api: Api): Problem | undefined {
    const { name } = object.metadata;
    const problems = Object.entries(fields).map(([path, wanted]) => {
        const value = valueAt(object, path.replace(/\[(\d+)\]/g, ".$1").split("."));
        const present = value !== undefined && value !== false;
        const text = wordOf(value);
        const holds =
            typeof wanted === "boolean"
                ? present === wanted
                : text !== undefined && sameValue(path, text, String(wanted));
        if (holds) return undefined;
        // kubectl apply copies the data into an annotation, so only a Secret's type is safe to show
        const hidden = kind === "Secret" && path !== "type";
        const word = hidden ? undefined : text;
        const line = firstLines(word ?? "", 1);
        const state = value === undefined ? "unset" : word === undefined ? "set" : line === "" ? "empty" : "value";
        const found = {
            unset: msg("not set", undefined, "a field"),
            set: msg("set", undefined, "a field"),
            empty: msg("empty", undefined, "a field"),
            value: line,
        }[state];
        const expected =
            wanted === true
                ? value === false
                    ? "true"
                    : msg("a value")
                : wanted === false
                  ? msg("none", undefined, "no value")
                  : hidden
                    ? msg("a particular value")
                    : String(wanted);
        return transient(
            fail("kubernetes.wrong-field", {
                message: sentences(
                    msg(
                        "In the {kind} {name}, {state, select, unset {`{path}` is not set} set {`{path}` is set} empty {`{path}` is empty} other {`{path}` is {value}}}, but this step asks for {expected}.",
                        { kind, name, state, path, value: line, expected },
                    ),
                    msg("{command} shows what the cluster has; if you have changed a manifest, apply it again.", {
                        command: api.kubectl("get", kind.toLowerCase(), name, "-o", "yaml"),
                    }),
                ),
                expected,
                found,
            }),
            path.startsWith("status."),
        );
    });
    return gravest(problems);
}

const wordOf = (value: unknown): string | undefined =>
    typeof value === "string" || typeof value === "number" || typeof value === "boolean" ? String(value) : undefined;

/** A key may itself contain dots, as in data.index.html. */
function valueAt(value: unknown, steps: readonly string[]): unknown {
    if (steps.length === 0) return value ?? undefined;
    if (typeof value !== "object" || value === null) return undefined;
    for (let taken = 1; taken <= steps.length; taken++) {
        const key = steps.slice(0, taken).join(".");
        const found = Object.hasOwn(value, key) ? valueAt(Reflect.get(value, key), steps.slice(taken)) : undefined;
        if (found !== undefined) return found;
    }
    return undefined;
}
