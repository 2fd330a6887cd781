/** The check kind `volume`: a volume of the engine, and the containers that mount it. */
import * as v from "valibot";
import { list, msg, sentences } from "../../../../shared/i18n/message";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { flag, pairs, text, texts } from "../../fields";
import { allContainers, callOf, containerDetails } from "../../inspect/look";
import { closest } from "../../../../shared/text/closest";
import { failer, pass } from "../../outcome";

const schema = v.strictObject({
    name: text("Its name."),
    exists: v.optional(flag("false: there must be no such volume.")),
    labels: v.optional(pairs("Labels it must have.")),
    containers: v.optional(texts("Names of containers that must mount it.")),
});

export type VolumeSpec = v.InferOutput<typeof schema>;

const failures = {
    "volume.missing": "There is no volume of that name.",
    "volume.still-there": "The volume exists, but should be gone.",
    "volume.wrong-label": "A label is missing or different.",
    "volume.not-mounted": "A container does not mount it.",
};
const fail = failer(failures);

export const volume: CheckKind<VolumeSpec> = {
    name: "volume",
    summary: "A volume of the engine, and the containers that mount it.",
    schema,
    failures,
    describe: ({ name, exists, containers }) => {
        if (exists === false) return msg("no volume {volume}", { volume: name });
        return containers
            ? msg("the volume {volume}, mounted by {containers}", { volume: name, containers: list(containers) })
            : msg("the volume {volume}", { volume: name });
    },
    about: ({ name }) => `volume ${name}`,
    run,
};

async function run(spec: VolumeSpec, context: CheckContext): Promise<CheckResult> {
    const { name } = spec;
    const found = await context.docker.volumes.inspect(name, context.signal);
    if (spec.exists === false)
        return found
            ? fail("volume.still-there", {
                  message: msg(
                      "The volume {volume} is still there. Remove it with `docker volume rm {volume}`, after removing the containers that mount it.",
                      { volume: name },
                  ),
                  expected: msg("no such volume"),
                  found: name,
              })
            : pass(msg("There is no volume {volume}.", { volume: name }));
    if (!found) {
        const names = (await context.docker.volumes.list(context.signal)).map(one => one.name);
        const near = closest(name, names);
        return fail("volume.missing", {
            message: sentences(
                near
                    ? msg("There is no volume {volume}, but there is {similar}.", { volume: name, similar: near })
                    : msg("There is no volume {volume}.", { volume: name }),
                msg("Create it with `docker volume create {volume}`, or by mounting it with `-v {volume}:/folder`.", {
                    volume: name,
                }),
            ),
            expected: name,
            found: names.length === 0 ? msg("no volumes") : list(names),
        });
    }
    for (const [key, value] of Object.entries(spec.labels ?? {}))
        if (found.labels[key] !== value)
            return fail("volume.wrong-label", {
                message: sentences(
                    found.labels[key] === undefined
                        ? msg("The volume {volume} has no label {label}, but this step asks for {label}={value}.", {
                              volume: name,
                              label: key,
                              value,
                          })
                        : msg(
                              "The volume {volume} has the label {label}={found}, but this step asks for {label}={value}.",
                              { volume: name, label: key, found: found.labels[key], value },
                          ),
                    msg(
                        "Remove it with `docker volume rm {volume}` and create it again with `--label {label}={value}`.",
                        { volume: name, label: key, value },
                    ),
                ),
                expected: `${key}=${value}`,
                found: found.labels[key] ?? msg("no such label"),
            });
    const mounting: string[] = [];
    for (const one of spec.containers ? await allContainers(context) : [])
        if ((await containerDetails(context, one.id))?.mounts.some(mount => mount.name === name))
            mounting.push(callOf(one));
    const missing = (spec.containers ?? []).filter(one => !mounting.includes(one));
    if (missing.length > 0)
        return fail("volume.not-mounted", {
            message: msg(
                "{count, plural, one {{containers} does not mount the volume {volume}.} other {{containers} do not mount the volume {volume}.}} Remove the container and run it with `-v {volume}:/folder`: a container gets its volumes when it is created.",
                { count: missing.length, containers: list(missing), volume: name },
            ),
            expected: list(spec.containers ?? []),
            found: mounting.length === 0 ? msg("none") : list(mounting),
        });
    return pass(
        spec.containers
            ? msg("The volume {volume} exists, mounted by {containers}.", {
                  volume: name,
                  containers: list(spec.containers),
              })
            : msg("The volume {volume} exists.", { volume: name }),
    );
}
