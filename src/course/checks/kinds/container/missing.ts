/** For a container that does not exist: what exists instead, and what the student tried last. */
import { list, msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import type { ContainerSummary } from "../../../../machine/docker/docker";
import type { CheckContext, CheckResult } from "../../check";
import { endOf, whyItFailed } from "../../explain/command-error";
import { parseCommand, splitLine } from "../../shell/command-line";
import { fail } from "./failures";
import { startingIn } from "./state";
import { allContainers, allImages, callOf, lastCommand, missedBy } from "../../inspect/look";
import { closest } from "../../../../shared/text/closest";
import { parseImage, repositoryOf, sameImage } from "../../../../shared/domain/image-reference";

interface Wanted {
    image?: string | undefined;
    name?: string | undefined;
    state?: string | undefined;
    publishes?: Record<string, number> | undefined;
}

export async function missing(wanted: Wanted, context: CheckContext): Promise<CheckResult> {
    return (
        beingCreated(wanted, context) ??
        nameAsImage(wanted, context) ??
        (await otherName(wanted, context)) ??
        gone(wanted, context) ??
        noImage(wanted, context) ??
        (await otherImage(wanted, context)) ??
        (await nothing(wanted, context))
    );
}

/**
 * Containers that the student ran in this step: those of earlier steps and of a Compose project have their own purpose, so
 * nobody is told to rename or remove them.
 */
const madeNow = async (context: CheckContext): Promise<ContainerSummary[]> =>
    (await allContainers(context)).filter(
        // `created` is in whole seconds
        one => (one.created + 1) * 1000 > context.began && one.labels["com.docker.compose.project"] === undefined,
    );

const aContainer = (name: string | undefined, image: string): Translatable =>
    name === undefined ? msg("a container from {image}", { image }) : msg("a container named {name}", { name });

/** The command that creates it goes on: a slow build may stand before it in the same line. */
function beingCreated({ image = "", name }: Wanted, context: CheckContext): CheckResult | undefined {
    const which = name === undefined ? { name: "", image, id: "" } : { name, image: "", id: "" };
    const command = startingIn(context, which);
    if (!command) return undefined;
    return fail("container.starting", {
        message:
            name === undefined
                ? msg(
                      "There is no container from {image} yet: the command that creates it is still running in terminal {terminal}. Wait a moment, then check again.",
                      { image, terminal: command.terminal },
                  )
                : msg(
                      "There is no container named {name} yet: the command that creates it is still running in terminal {terminal}. Wait a moment, then check again.",
                      { name, terminal: command.terminal },
                  ),
        expected: aContainer(name, image),
        found: msg("`{command}` is running", { command: command.command.trim() }),
    });
}

/** `docker run three busybox`: Docker looks for an image called three. */
function nameAsImage({ image, name }: Wanted, context: CheckContext): CheckResult | undefined {
    const last = lastCommand(context, /\bdocker\s+(container\s+)?(run|create)\b/);
    if (name === undefined || last === undefined || last.code === 0) return undefined;
    if (image !== undefined && sameImage(image, name)) return undefined;
    const runs = splitLine(last.command).map(parseCommand);
    if (!runs.some(({ verb, words }) => /^(run|create)$/.test(verb[1] ?? "") && words.length > 1 && words[0] === name))
        return undefined;
    const line = last.command.trim();
    return fail("container.name-as-image", {
        message: msg(
            "There is no container named {name}. You wrote `{name}` where Docker expects the image name. Put `--name` in front of it: `{command}`.",
            { name, command: line.replace(` ${name} `, ` --name ${name} `) },
        ),
        expected: `--name ${name}`,
        found: line,
    });
}

/** As Docker invents them: "quirky_kilby". */
const isInvented = (name: string): boolean => /^[a-z]+_[a-z]+\d?$/.test(name);

const digitsOf = (name: string): string => name.replace(/\D/g, "");

/** A container that is probably the wanted one: run without `--name`, or with a slip of the hand in it. */
async function otherName({ image, name, state }: Wanted, context: CheckContext): Promise<CheckResult | undefined> {
    if (name === undefined) return undefined;
    const others = (await madeNow(context)).filter(
        one => (image === undefined || sameImage(one.image, image)) && (state === undefined || one.state === state),
    );
    const unnamed = image === undefined ? undefined : others.find(one => one.names.some(isInvented));
    const near = closest(
        name,
        // a second digit, or another, is another container: node-1 and node-2
        others.flatMap(one => one.names).filter(other => digitsOf(other) === digitsOf(name)),
    );
    const found = unnamed ? callOf(unnamed) : near;
    if (found === undefined) return undefined;
    return fail("container.other-name", {
        message: unnamed
            ? msg(
                  "There is no container named {name}. You ran one from {image} without `--name`, so Docker called it {found}. Give it the right name with `docker rename {found} {name}`.",
                  { name, image: image ?? unnamed.image, found },
              )
            : msg(
                  "There is no container named {name}, but there is one named {found}. If you mistyped its name, correct it with `docker rename {found} {name}`. Otherwise run another one with `--name {name}`.",
                  { name, found },
              ),
        expected: name,
        found,
    });
}

function gone({ image, name }: Wanted, context: CheckContext): CheckResult | undefined {
    const fits = (attributes: Record<string, string>) =>
        name !== undefined
            ? attributes["name"] === name
            : image !== undefined && sameImage(attributes["image"] ?? "", image);
    const ended = context.events.findLast(
        event => event.type === "container" && event.action === "die" && fits(event.attributes),
    );
    if (!ended) return undefined;
    const code = ended.attributes["exitCode"] ?? "?";
    return fail("container.gone", {
        message: msg(
            "The container {container}, image {image}, exited with code {code} and was removed, by you or by `--rm`. Run it again; leave out `--rm` if you want to read its log.",
            { container: ended.attributes["name"] ?? "?", image: ended.attributes["image"] ?? "?", code },
        ),
        expected: msg("a container"),
        found: msg("exited with code {code} and removed", { code }),
    });
}

/** The last `docker run` found no image to make a container from. */
function noImage({ image = "", name }: Wanted, context: CheckContext): CheckResult | undefined {
    const last = lastCommand(context, /\bdocker\s+((container\s+)?(run|create)|compose\s)/);
    const missed = last && missedBy(context, last);
    if (missed === undefined) return undefined;
    return fail("container.missing", {
        message: sentences(
            name === undefined
                ? msg("There is no container from {image}: your last command could not find its image.", { image })
                : msg("There is no container named {name}: your last command could not find its image.", { name }),
            missed,
        ),
        expected: name ?? msg("a container from {image}", { image }),
        found: msg("no such image"),
    });
}

async function otherImage({ image }: Wanted, context: CheckContext): Promise<CheckResult | undefined> {
    if (image === undefined) return undefined;
    const { digest = "latest", tag = digest } = parseImage(image);
    const repository = repositoryOf(image);
    // One from the right image can be here too: with another name, and not in the state that the step asks for.
    const all = (await madeNow(context)).filter(one => !sameImage(one.image, image));
    const sameRepository = all.find(one => repositoryOf(one.image) === repository);
    const near = sameRepository ?? all.find(one => closest(repository, [repositoryOf(one.image)]) !== undefined);
    if (!near) return undefined;
    return fail("container.other-image", {
        message: sameRepository
            ? msg(
                  "The container {container} was created from {found}, but this step asks for the tag {tag}. Remove the container and run {image}.",
                  { container: callOf(near), found: `${repository}:${parseImage(near.image).tag}`, tag, image },
              )
            : msg(
                  "There is no container from {image}, but {container} was created from {found}. Check the image name.",
                  { image, container: callOf(near), found: near.image },
              ),
        expected: image,
        found: near.image,
    });
}

async function nothing({ image, name, state, publishes = {} }: Wanted, context: CheckContext): Promise<CheckResult> {
    const expected = aContainer(name, image ?? "");
    if (image !== undefined && !(await allImages(context)).some(one => one.tags.some(tag => sameImage(tag, image))))
        return fail("container.missing", {
            message:
                name === undefined
                    ? msg(
                          "There is no container from {image}, and no image {image} to create one from. Build or pull the image first.",
                          { image },
                      )
                    : msg(
                          "There is no container named {name}, and no image {image} to create one from. Build or pull the image first.",
                          { name, image },
                      ),
            expected,
            found: msg("no such container or image"),
        });
    const last = lastCommand(context, /\bdocker\s+(container\s+)?run\b/);
    const failed = last !== undefined && last.code !== 0;
    const ports = Object.entries(publishes).map(([hostPort, containerPort]) => ` -p ${hostPort}:${containerPort}`);
    const command = `docker run${state === "running" ? " -d" : ""}${name === undefined ? "" : ` --name ${name}`}${ports.join("")} ${image ?? "IMAGE"}`;
    const hint = failed
        ? sentences(
              msg("Your last `docker run` failed."),
              (await whyItFailed(last, context)) ?? msg("The end of its output in the terminal shows why."),
          )
        : msg("Create one with `{command}`.", { command });
    const all = await allContainers(context);
    return fail("container.missing", {
        message: sentences(
            name === undefined
                ? msg("There is no container from {image}, running or stopped.", { image: image ?? "" })
                : msg("There is no container named {name}, running or stopped.", { name }),
            hint,
        ),
        expected,
        found: all.length === 0 ? msg("no containers") : list(all.map(one => `${callOf(one)} (${one.image})`)),
        excerpt: failed ? endOf(last) : undefined,
    });
}
