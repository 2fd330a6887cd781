/** The check kind `image`: an image with a name and tag, built as wanted. */
import * as v from "valibot";
import { list, msg } from "../../../../shared/i18n/message";
import type { ImageDetails } from "../../../../machine/docker/docker";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { count, flag, pairs, text, texts, words } from "../../fields";
import { fail, imageFailures } from "./failures";
import { leftWithoutName, missing } from "./missing";
import { historyOf, imageDetails } from "../../inspect/look";
import { pass, shellWords, type Fail } from "../../outcome";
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
    describe: ({ ref, exists }) =>
        exists === false ? msg("no image {image}", { image: ref }) : msg("the image {image}", { image: ref }),
    about: ({ ref }) => `image ${ref}`,
    run,
};

async function run(spec: ImageSpec, context: CheckContext): Promise<CheckResult> {
    const { ref } = spec;
    const details = await imageDetails(context, ref);
    if (spec.exists === false)
        return details
            ? fail("image.still-there", {
                  message: msg("The image {image} is still there. Remove it with `docker rmi {image}`.", {
                      image: ref,
                  }),
                  expected: msg("no such image"),
                  found: ref,
              })
            : ((spec.history && (await leftWithoutName(ref, spec.history, context))) ??
                  pass(msg("There is no image {image}.", { image: ref })));
    if (!details) return missing(ref, context);
    return (
        programProblem(spec, details) ??
        settingsProblem(spec, details) ??
        (await buildProblem(spec, details, context)) ??
        pass(
            Object.keys(spec).length > 1
                ? msg("The image {image} is the right one.", { image: ref })
                : msg("The image {image} exists.", { image: ref }),
        )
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
        const shown = JSON.stringify(found).replaceAll(",", ", ");
        if (found.length === 0)
            return fail(name === "CMD" ? "image.no-command" : "image.no-entrypoint", {
                message: msg(
                    "The image {image} has no {instruction}. Add `{instruction} {wanted}` to the Dockerfile and build again.",
                    { image: ref, instruction: name, wanted: asJson },
                ),
                expected: `${name} ${asJson}`,
                found: msg("none"),
            });
        if (shell(found) && !shell(wanted))
            return fail("image.shell-form", {
                message: msg(
                    "The {instruction} of {image} is in shell form, so a shell starts the program. Write it as a list: `{instruction} {wanted}`.",
                    { instruction: name, image: ref, wanted: asJson },
                ),
                expected: `${name} ${asJson}`,
                found: `${name} ${shown}`,
            });
        return fail(name === "CMD" ? "image.wrong-command" : "image.wrong-entrypoint", {
            message: msg(
                "The {instruction} of {image} is `{found}`, but this step asks for `{wanted}`. Change the Dockerfile and build again.",
                { instruction: name, image: ref, found: shown, wanted: asJson },
            ),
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
            message: details.workingFolder
                ? msg(
                      "The working directory of {image} is {found}, but this step asks for `WORKDIR {wanted}`. Change the Dockerfile and build again.",
                      { image: ref, found: details.workingFolder, wanted: spec.workdir },
                  )
                : msg(
                      "The working directory of {image} is not set, but this step asks for `WORKDIR {wanted}`. Change the Dockerfile and build again.",
                      { image: ref, wanted: spec.workdir },
                  ),
            expected: spec.workdir,
            found: details.workingFolder || msg("not set"),
        });
    for (const [key, value] of Object.entries(spec.env ?? {}))
        if (details.env[key] !== value)
            return fail("image.wrong-env", {
                message:
                    details.env[key] === undefined
                        ? msg(
                              "In {image} the variable {variable} is not set, but this step asks for `ENV {variable}={wanted}`. Change the Dockerfile and build again.",
                              { image: ref, variable: key, wanted: shellWords([value]) },
                          )
                        : msg(
                              'In {image} the variable {variable} is "{found}", but this step asks for `ENV {variable}={wanted}`. Change the Dockerfile and build again.',
                              { image: ref, variable: key, found: details.env[key], wanted: shellWords([value]) },
                          ),
                expected: `${key}=${value}`,
                found: details.env[key] ?? msg("not set"),
            });
    for (const port of spec.exposes ?? [])
        if (!details.exposedPorts.some(one => one === `${port}/tcp` || one === `${port}/udp`))
            return fail("image.not-exposed", {
                message: msg(
                    "The image {image} does not expose port {port}. Write `EXPOSE {port}` in the Dockerfile and build again.",
                    { image: ref, port },
                ),
                expected: `EXPOSE ${port}`,
                found: details.exposedPorts.length === 0 ? msg("none") : list(details.exposedPorts),
            });
    for (const [key, value] of Object.entries(spec.labels ?? {}))
        if (details.labels[key] !== value)
            return fail("image.wrong-label", {
                message:
                    details.labels[key] === undefined
                        ? msg(
                              "The image {image} has no label {label}, but this step asks for `LABEL {label}={wanted}`. Change the Dockerfile and build again.",
                              { image: ref, label: key, wanted: shellWords([value]) },
                          )
                        : msg(
                              "The image {image} has the label {label}={found}, but this step asks for `LABEL {label}={wanted}`. Change the Dockerfile and build again.",
                              { image: ref, label: key, found: details.labels[key], wanted: shellWords([value]) },
                          ),
                expected: `${key}=${value}`,
                found: details.labels[key] ?? msg("no such label"),
            });
    if (spec.user !== undefined && !sameUser(details.user, spec.user))
        return fail("image.wrong-user", {
            message: msg(
                "Containers from {image} run as {found}, but this step asks for `USER {wanted}`. Change the Dockerfile and build again.",
                { image: ref, found: details.user || "root", wanted: spec.user },
            ),
            expected: spec.user,
            found: details.user || "root",
        });
    const accepted = spec.architecture === "386" ? ["386", "amd64"] : [spec.architecture];
    if (spec.architecture !== undefined && !accepted.includes(details.architecture))
        return fail("image.wrong-architecture", {
            message: msg(
                "The image {image} was built for {found}, but this VM needs {wanted}. Build it here, without `--platform`.",
                { image: ref, found: details.architecture, wanted: spec.architecture },
            ),
            expected: spec.architecture,
            found: details.architecture,
        });
    return undefined;
}

const megabyte = 1_000_000; // as docker images counts

async function buildProblem(spec: ImageSpec, details: ImageDetails, context: CheckContext): Promise<Fail | undefined> {
    const { ref } = spec;
    const size = Math.round(details.bytes / 100_000) / 10;
    if (spec.smaller !== undefined && details.bytes >= spec.smaller * megabyte)
        return fail("image.too-large", {
            message: msg(
                "The image {image} is {size, number} MB, but this step asks for less than {limit, number} MB. `docker history {image}` shows which instructions made it large.",
                { image: ref, size, limit: spec.smaller },
            ),
            expected: msg("less than {limit, number} MB", { limit: spec.smaller }),
            found: msg("{size, number} MB", { size }),
        });
    if (spec.layers !== undefined && details.layers.length > spec.layers)
        return fail("image.too-many-layers", {
            message: msg(
                "The image {image} has {count, plural, one {# layer} other {# layers}}, but this step asks for at most {limit}. Each RUN, COPY and ADD adds one, so combine some of them and build again.",
                { image: ref, count: details.layers.length, limit: spec.layers },
            ),
            expected: msg("at most {limit}", { limit: spec.layers }),
            found: `${details.layers.length}`,
        });
    if (!spec.history) return undefined;
    const lines = (await historyOf(context, ref)).flatMap(historySpellings);
    const missing = spec.history.find(wanted => !lines.some(line => line.includes(wanted)));
    return missing === undefined
        ? undefined
        : fail("image.wrong-history", {
              message: msg(
                  'The image {image} was not built with "{text}". Add it to the Dockerfile and build again; `docker history {image}` shows what the image was built with.',
                  { image: ref, text: missing },
              ),
              expected: missing,
              found: msg("no such line"),
          });
}
