/** The check kind `container`: a container with an image or a name, its state, published ports and settings. */
import * as v from "valibot";
import { list, msg, sentences } from "../../../../shared/i18n/message";
import type { ContainerDetails, ContainerSummary } from "../../../../machine/docker/docker";
import { states } from "../../../../machine/docker/replies";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { missing } from "./missing";
import { portsProblem } from "./ports";
import { settingsProblem } from "./settings";
import { foregroundProblem, stateProblem } from "./state";
import { containerFailures, fail } from "./failures";
import { inOrder, inWords } from "./words";
import { volumeForFolder } from "../../explain/folder-mount";
import { count, flag, pairs, publishes, text, texts, words } from "../../fields";
import { allContainers, containerDetails } from "../../inspect/look";
import { sameImage } from "../../../../shared/domain/image-reference";
import { isId } from "../../inspect/names";
import { pass, type Fail } from "../../outcome";
import { idOfTag, isFromImage } from "../../inspect/same-image";

const schema = v.strictObject({
    image: v.optional(
        text(
            "The image it was created from, as in `docker run`: `docker-flask:1.0`. Its id or another of its tags counts too.",
        ),
    ),
    name: v.optional(text("Its name, as in `--name`.")),
    state: v.optional(
        v.pipe(
            v.picklist(states),
            v.description("The state it must be in. Default: any state, or `running` when `publishes` is set."),
        ),
    ),
    publishes: v.optional(
        publishes("Host ports and the container ports that they map to, in the order of `-p`: `{ 8000: 5000 }`."),
    ),
    count: v.optional(count("Exactly how many such containers there must be; 0 for none. Default: one or more.")),
    exitCode: v.optional(count("The code it exited with.")),
    command: v.optional(words("The program and its arguments, entrypoint first.")),
    env: v.optional(pairs("Environment variables it must have.")),
    mounts: v.optional(
        pairs(
            "Folders in the container, each with what is mounted there: a volume, or a folder of the VM with its whole path (`/workspace/data`).",
        ),
    ),
    networks: v.optional(texts("Networks it must be connected to.")),
    labels: v.optional(pairs("Labels it must have.")),
    memory: v.optional(count("Its memory limit in MB, as in `-m`; 0 for none.")),
    restart: v.optional(
        v.pipe(v.picklist(["no", "always", "on-failure", "unless-stopped"]), v.description("Its restart policy.")),
    ),
    background: v.optional(flag("true: it must not hold a terminal, as one that was run without `-d` does.")),
    health: v.optional(
        v.pipe(
            v.picklist(["none", "starting", "healthy", "unhealthy"]),
            v.description("What its health check reports."),
        ),
    ),
});

const checked = v.pipe(
    schema,
    v.check(spec => spec.image !== undefined || spec.name !== undefined, "needs `image` or `name`"),
);

export type ContainerSpec = v.InferOutput<typeof schema>;

export const container: CheckKind<ContainerSpec> = {
    name: "container",
    summary: "A container: its image, name, state, published ports and settings.",
    schema: checked,
    failures: containerFailures,
    describe: inWords,
    about: ({ name, image, publishes: ports, count: number }) =>
        [name ?? `from ${image}`, ...Object.keys(ports ?? {}), number === undefined ? "" : "all"].join(" ").trim(),
    run,
};

/** Newest first: report on the student's last attempt. */
async function candidatesOf(spec: ContainerSpec, context: CheckContext): Promise<ContainerSummary[]> {
    const all = (await allContainers(context)).toSorted((a, b) => b.created - a.created);
    if (spec.name !== undefined) return all.filter(one => one.names.includes(spec.name!));
    const named = all.filter(one => sameImage(one.image, spec.image!));
    // When a newer build takes over an image's name, the list shows an id; the container's own record still has the name.
    for (const one of all.filter(one => isId(one.image)))
        if (sameImage((await containerDetails(context, one.id))?.image ?? one.image, spec.image!)) named.push(one);
    const id = await idOfTag(context, spec.image!);
    return [...named, ...all.filter(one => one.imageId === id && !named.includes(one))];
}

/** Whether it was run by this tag or by the image's id, rather than by another tag of the image. */
const isDirect = ({ image, imageId }: ContainerDetails, tag: string): boolean =>
    sameImage(image, tag) || imageId.replace("sha256:", "").startsWith(image.replace("sha256:", ""));

async function run(spec: ContainerSpec, context: CheckContext): Promise<CheckResult> {
    const candidates = await candidatesOf(spec, context);
    let fitting: ContainerDetails[] = [];
    const problems: Fail[] = [];
    for (const candidate of candidates) {
        const details = await containerDetails(context, candidate.id);
        if (!details) continue; // removed since it was listed
        const problem = await problemOf(spec, details, context);
        if (problem) problems.push(problem);
        else fitting.push(details);
    }
    // Containers of another tag may fill a count, but are not too many: they may belong to another step.
    const direct = fitting.filter(one => spec.name !== undefined || isDirect(one, spec.image!));
    if (direct.length >= (spec.count ?? 1)) fitting = direct;
    const names = fitting.map(one => one.name);
    if (spec.count === 0) {
        if (fitting.length === 0)
            return pass(msg("There is {noContainer}, as this step asks.", { noContainer: inWords(spec) }));
        const which = list(names);
        const force = fitting.some(one => one.state === "running" || one.state === "paused") ? " -f" : "";
        return fail("container.still-there", {
            message: msg(
                "{count, plural, one {The container {containers} is still there. Remove it with `{command}`.} other {The containers {containers} are still there. Remove them with `{command}`.}}",
                { count: names.length, containers: which, command: `docker rm${force} ${names.join(" ")}` },
            ),
            expected: msg("none"),
            found: which,
        });
    }
    if (spec.count !== undefined && fitting.length > spec.count)
        return fail("container.too-many", {
            message: msg(
                "{count, plural, one {There is # such container} other {There are # such containers}} ({containers}), but this step asks for {wanted}. Remove the rest with `docker rm -f NAME`.",
                { count: fitting.length, containers: list(names), wanted: spec.count },
            ),
            expected: `${spec.count}`,
            found: `${fitting.length}`,
        });
    if (fitting.length >= (spec.count ?? 1)) return pass(inOrder(spec, names));
    if (problems.length > 0) return problems[0]!;
    if (fitting.length > 0)
        return fail("container.too-few", {
            message: msg(
                "{count, plural, one {There is only one such container} other {There are only # such containers}} ({containers}), but this step asks for {wanted}. Run another one.",
                { count: fitting.length, containers: list(names), wanted: spec.count ?? 1 },
            ),
            expected: `${spec.count}`,
            found: `${fitting.length}`,
        });
    return missing(spec, context);
}

async function problemOf(
    spec: ContainerSpec,
    details: ContainerDetails,
    context: CheckContext,
): Promise<Fail | undefined> {
    if (spec.image !== undefined && spec.count !== 0 && !(await isFromImage(context, details, spec.image)))
        return fail("container.wrong-image", {
            message: msg(
                "The container {container} was created from {found}, but this step asks for {wanted}. Remove it with `docker rm -f {container}` and run one from the right image.",
                { container: details.name, found: details.image, wanted: spec.image },
            ),
            expected: spec.image,
            found: details.image,
        });
    const wanted = spec.publishes ? { ...spec, state: spec.state ?? "running" } : spec;
    const problem =
        (await stateProblem(wanted, details, context)) ??
        (spec.background ? foregroundProblem(details, context) : undefined) ??
        (await portsProblem(spec, details, context)) ??
        (await settingsProblem(spec, details, context));
    const mistaken = problem && (await volumeForFolder(details.mounts, context, spec.mounts));
    if (!mistaken) return problem;
    return fail("container.volume-for-folder", {
        message: sentences(
            mistaken.words,
            msg("Remove the container with `docker rm -f {container}`, and run it again with `-v {mount}`.", {
                container: details.name,
                mount: mistaken.option,
            }),
        ),
        expected: mistaken.option,
        found: mistaken.typed,
    });
}
