/** The check kind `image`: an image with a name and tag, built as wanted. */
import * as v from "valibot";
import type { ImageDetails } from "../../../../machine/docker/docker";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { count, flag, pairs, text, texts, words } from "../../fields";
import { fail, imageFailures } from "./failures";
import { leftWithoutName, missing } from "./missing";
import { historyOf, imageDetails } from "../../inspect/look";
import { pass, shellWords, spoken, type Fail } from "../../outcome";
import { samePath } from "../../inspect/paths";
import { sameCommand } from "../../inspect/programs";
import { plainArguments } from "../file/dockerfile";
import { usualCommands } from "../file/spellings";

const schema = v.strictObject({
    ref: text("Name and tag: `docker-flask:1.0`. Without a tag, `latest`."),
    exists: v.optional(
        flag(
            "false: there must be no such image. With `history`, an image that has only lost its name counts as there.",
        ),
    ),
    entrypoint: v.optional(words("ENTRYPOINT, in exec form. It may have further arguments.")),
    cmd: v.optional(words("CMD, in exec form.")),
    workdir: v.optional(text("WORKDIR.")),
    env: v.optional(pairs("ENV variables it must have.")),
    exposes: v.optional(
        v.pipe(
            v.union([v.number(), v.array(v.number())]),
            v.transform(value => [value].flat()),
            v.description("Ports it must EXPOSE."),
        ),
    ),
    labels: v.optional(pairs("LABEL values it must have.")),
    user: v.optional(text("USER.")),
    architecture: v.optional(
        text(
            "CPU architecture it was built for: `amd64` here. `386`, which courses for release 1.1 name, accepts that too.",
        ),
    ),
    smaller: v.optional(count("Size in MB that it must stay below.")),
    layers: v.optional(count("Maximum number of layers.")),
    history: v.optional(texts("Texts that its history must contain, each within one line.")),
});

export type ImageSpec = v.InferOutput<typeof schema>;

export const image: CheckKind<ImageSpec> = {
    name: "image",
    summary: "An image: its name, tag, and the settings from its Dockerfile.",
    schema,
    failures: imageFailures,
    describe: spec => (spec.exists === false ? `no image ${spec.ref}` : `the image ${spec.ref}`),
    about: ({ ref }) => `image ${ref}`,
    run,
};

async function run(spec: ImageSpec, context: CheckContext): Promise<CheckResult> {
    const details = await imageDetails(context, spec.ref);
    if (spec.exists === false)
        return details
            ? fail("image.still-there", {
                  message: `The image ${spec.ref} is still there. Remove it with \`docker rmi ${spec.ref}\`.`,
                  expected: "no such image",
                  found: spec.ref,
              })
            : ((spec.history && (await leftWithoutName(spec.ref, spec.history, context))) ??
                  pass(`There is no image ${spec.ref}.`));
    if (!details) return missing(spec.ref, context);
    return (
        programProblem(spec, details) ??
        settingsProblem(spec, details) ??
        (await buildProblem(spec, details, context)) ??
        pass(`The image ${spec.ref} ${Object.keys(spec).length > 1 ? "is the right one" : "exists"}.`)
    );
}

function programProblem(spec: ImageSpec, { entrypoint, command, env }: ImageDetails): Fail | undefined {
    const { ref } = spec;
    const shell = (words: readonly string[]) => words[0] === "/bin/sh" && words[1] === "-c";
    const fits = (name: string, found: readonly string[], wanted: readonly string[]) => {
        if (name === "ENTRYPOINT") return sameCommand(found.slice(0, wanted.length), wanted, env);
        // after an ENTRYPOINT, CMD holds only arguments
        const program = entrypoint.slice(0, 1);
        return sameCommand([...program, ...found], [...program, ...wanted], env);
    };
    for (const [name, wanted, found] of [
        ["ENTRYPOINT", spec.entrypoint, entrypoint],
        ["CMD", spec.cmd, command],
    ] as const) {
        if (!wanted || fits(name, found, wanted)) continue;
        const asJson = JSON.stringify(wanted).replaceAll(",", ", ");
        const shown = found.length === 0 ? "none" : JSON.stringify(found).replaceAll(",", ", ");
        if (found.length === 0)
            return fail(name === "CMD" ? "image.no-command" : "image.no-entrypoint", {
                message: `The image ${ref} has no ${name}. Add \`${name} ${asJson}\` to the Dockerfile and build again.`,
                expected: `${name} ${asJson}`,
                found: shown,
            });
        if (shell(found) && !shell(wanted))
            return fail("image.shell-form", {
                message: `The ${name} of ${ref} is in shell form, so a shell starts the program. Write it as a list: \`${name} ${asJson}\`.`,
                expected: `${name} ${asJson}`,
                found: `${name} ${shown}`,
            });
        return fail(name === "CMD" ? "image.wrong-command" : "image.wrong-entrypoint", {
            message: `The ${name} of ${ref} is \`${shown}\`, but this step asks for \`${asJson}\`. Change the Dockerfile and build again.`,
            expected: `${name} ${asJson}`,
            found: `${name} ${shown}`,
        });
    }
    return undefined;
}

/** "app:app" is the user app. No USER, 0 and root are the same. */
function sameUser(found: string, wanted: string): boolean {
    const plain = (user: string) => user.replace(/^0?(?=:|$)/, "root");
    return plain(wanted.includes(":") ? found : found.split(":")[0]!) === plain(wanted);
}

/** A line of the history as it is, and with its commands or paths in their usual spelling. */
const historySpellings = (line: string): string[] => [
    line,
    line.replace(/(?<=\/bin\/sh -c ).*/s, usualCommands),
    line.replace(/(?<=^(?:COPY|ADD|WORKDIR) ).*/s, plainArguments),
];

function settingsProblem(spec: ImageSpec, details: ImageDetails): Fail | undefined {
    const { ref } = spec;
    if (spec.workdir !== undefined && !samePath(details.workingFolder || "/", spec.workdir))
        return fail("image.wrong-workdir", {
            message: `The working directory of ${ref} is ${details.workingFolder || "not set"}, but this step asks for \`WORKDIR ${spec.workdir}\`. Change the Dockerfile and build again.`,
            expected: spec.workdir,
            found: details.workingFolder || "not set",
        });
    for (const [key, value] of Object.entries(spec.env ?? {}))
        if (details.env[key] !== value)
            return fail("image.wrong-env", {
                message: `In ${ref} the variable ${key} is ${details.env[key] === undefined ? "not set" : `"${details.env[key]}"`}, but this step asks for \`ENV ${key}=${shellWords([value])}\`. Change the Dockerfile and build again.`,
                expected: `${key}=${value}`,
                found: details.env[key] ?? "not set",
            });
    for (const port of spec.exposes ?? [])
        if (!details.exposedPorts.some(one => one === `${port}/tcp` || one === `${port}/udp`))
            return fail("image.not-exposed", {
                message: `The image ${ref} does not expose port ${port}. Write \`EXPOSE ${port}\` in the Dockerfile and build again.`,
                expected: `EXPOSE ${port}`,
                found: spoken(details.exposedPorts) || "none",
            });
    for (const [key, value] of Object.entries(spec.labels ?? {}))
        if (details.labels[key] !== value)
            return fail("image.wrong-label", {
                message: `The image ${ref} has ${details.labels[key] === undefined ? `no label ${key}` : `the label ${key}=${details.labels[key]}`}, but this step asks for \`LABEL ${key}=${shellWords([value])}\`. Change the Dockerfile and build again.`,
                expected: `${key}=${value}`,
                found: details.labels[key] ?? "no such label",
            });
    if (spec.user !== undefined && !sameUser(details.user, spec.user))
        return fail("image.wrong-user", {
            message: `Containers from ${ref} run as ${details.user || "root"}, but this step asks for \`USER ${spec.user}\`. Change the Dockerfile and build again.`,
            expected: spec.user,
            found: details.user || "root",
        });
    const accepted = spec.architecture === "386" ? ["386", "amd64"] : [spec.architecture];
    if (spec.architecture !== undefined && !accepted.includes(details.architecture))
        return fail("image.wrong-architecture", {
            message: `The image ${ref} was built for ${details.architecture}, but this VM needs ${spec.architecture}. Build it here, without \`--platform\`.`,
            expected: spec.architecture,
            found: details.architecture,
        });
    return undefined;
}

const megabyte = 1_000_000; // as docker images counts

async function buildProblem(spec: ImageSpec, details: ImageDetails, context: CheckContext): Promise<Fail | undefined> {
    const size = Math.round(details.bytes / 100_000) / 10;
    if (spec.smaller !== undefined && details.bytes >= spec.smaller * megabyte)
        return fail("image.too-large", {
            message: `The image ${spec.ref} is ${size} MB, but this step asks for less than ${spec.smaller} MB. \`docker history ${spec.ref}\` shows which instructions made it large.`,
            expected: `less than ${spec.smaller} MB`,
            found: `${size} MB`,
        });
    if (spec.layers !== undefined && details.layers.length > spec.layers)
        return fail("image.too-many-layers", {
            message: `The image ${spec.ref} has ${details.layers.length} layers, but this step asks for at most ${spec.layers}. Each RUN, COPY and ADD adds one, so combine some of them and build again.`,
            expected: `at most ${spec.layers}`,
            found: `${details.layers.length}`,
        });
    if (!spec.history) return undefined;
    const lines = (await historyOf(context, spec.ref)).flatMap(historySpellings);
    const missing = spec.history.find(wanted => !lines.some(line => line.includes(wanted)));
    return missing === undefined
        ? undefined
        : fail("image.wrong-history", {
              message: `The image ${spec.ref} was not built with "${missing}". Add it to the Dockerfile and build again; \`docker history ${spec.ref}\` shows what the image was built with.`,
              expected: missing,
              found: "no such line",
          });
}
