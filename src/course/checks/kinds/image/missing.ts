/** For an image that has no such name: what there is instead, and what the student tried last. */
import { list, msg, sentences } from "../../../../shared/i18n/message";
import type { CheckContext, CommandRecord } from "../../check";
import { endOf, whyItFailed } from "../../explain/command-error";
import { parseCommand, splitLine } from "../../shell/command-line";
import { fail } from "./failures";
import { allContainers, allImages, callOf, historyOf, lastCommand, missedBy } from "../../inspect/look";
import { closest } from "../../../../shared/text/closest";
import { familiarImage, parseImage, repositoryOf, sameImage } from "../../../../shared/domain/image-reference";
import type { Fail } from "../../outcome";

const isBuild = /\bdocker\s+((image|buildx|builder)\s+)?build\b/;
const isPull = /\bdocker\s+(image\s+)?pull\b/;

/** "memcached" for `docker pull memcached:1.5`. */
const pullOf = (line: string): string | undefined => {
    const pull = splitLine(line)
        .map(parseCommand)
        .find(({ verb }) => verb.join(" ") === "docker pull");
    return pull?.words[0] === undefined ? undefined : repositoryOf(pull.words[0]);
};

export async function missing(ref: string, context: CheckContext): Promise<Fail> {
    const { digest = "latest", tag = digest } = parseImage(ref);
    const repository = repositoryOf(ref);
    const all = (await allImages(context)).flatMap(one => one.tags);
    const tags = all.filter(one => repositoryOf(one) === repository);
    const expected = msg("the image {image}", { image: familiarImage(ref) });
    const build = lastCommand(context, isBuild);
    const trouble = await buildTrouble(ref, build, context);
    if (trouble) return trouble;
    const pull = context.commands.findLast(({ command }) => pullOf(command) === repository);
    if (tags.length > 0)
        return fail("image.other-tag", {
            message: sentences(
                msg("There is {images}, but this step asks for the tag {tag}.", { images: list(tags), tag }),
                pull
                    ? msg("Pull that tag: `docker pull {image}`.", { image: ref })
                    : msg("Add that tag to your image: `docker tag {existing} {image}`.", {
                          existing: tags[0]!,
                          image: ref,
                      }),
            ),
            expected,
            found: list(tags),
        });
    const near = closest(repository, new Set(all.map(repositoryOf)));
    if (near !== undefined) {
        const whole = all.find(one => repositoryOf(one) === near)!;
        return fail("image.similar-name", {
            message: msg(
                "There is no image {image}, but there is {similar}. Give it the right name: `docker tag {similar} {image}`.",
                { image: ref, similar: whole },
            ),
            expected,
            found: whole,
        });
    }
    // the engine names an image when it gets the name, not when it loses it
    const named = context.events.some(
        one =>
            one.type === "image" &&
            ["tag", "pull", "load"].includes(one.action) &&
            sameImage(one.attributes["name"] ?? "", ref),
    );
    if (named)
        return fail("image.removed", {
            message: sentences(
                msg("The image {image} has been removed.", { image: ref }),
                build
                    ? msg("Build it again with `docker build -t {image} .`.", { image: ref })
                    : msg("Get it again with `docker pull {image}`, or build it if it was yours.", { image: ref }),
            ),
            expected,
            found: msg("removed"),
        });
    if (!build && pull)
        return fail("image.missing", {
            message: sentences(
                missedBy(context, pull) ?? msg("There is no image {image}.", { image: ref }),
                msg("This step asks for `docker pull {image}`.", { image: ref }),
            ),
            expected,
            found: all.length === 0 ? msg("no images") : list(all),
        });
    const hint = build
        ? /(^|\s)(-t|--tag)\b/.test(build.command)
            ? msg("Your last build gave the image a different name. Use `-t {image}` and build again.", { image: ref })
            : msg("Your last build did not name the image. Add `-t {image}` and build again.", { image: ref })
        : msg("Build it with `docker build -t {image} .` (the dot at the end stands for the current folder).", {
              image: ref,
          });
    return fail("image.missing", {
        message: sentences(msg("There is no image {image}.", { image: ref }), hint),
        expected,
        found: all.length === 0 ? msg("no images") : list(all),
    });
}

/** A build that goes on, or the last one if it failed: with it the image would be there. */
async function buildTrouble(
    ref: string,
    build: CommandRecord | undefined,
    context: CheckContext,
): Promise<Fail | undefined> {
    const expected = msg("the image {image}", { image: familiarImage(ref) });
    const building = context.running.find(({ command }) => isBuild.test(command) || isPull.test(command));
    if (building)
        return fail("image.building", {
            message: isBuild.test(building.command)
                ? msg(
                      "The build is still running in terminal {terminal}. Wait for the prompt to return, then check again.",
                      { terminal: building.terminal },
                  )
                : msg(
                      "The pull is still running in terminal {terminal}. Wait for the prompt to return, then check again.",
                      { terminal: building.terminal },
                  ),
            expected,
            found: msg("`{command}` is running", { command: building.command.trim() }),
        });
    if (!build || build.code === 0) return undefined;
    const missed = missedBy(context, build);
    const why =
        missed === undefined
            ? ((await whyItFailed(build, context)) ??
              msg("The end of its output in the terminal shows which instruction failed, and why."))
            : sentences(msg("An image that it needs is missing."), missed);
    return fail("image.build-failed", {
        message: sentences(msg("There is no image {image} yet: your last build failed.", { image: ref }), why),
        expected,
        found: msg("`{command}` failed", { command: build.command.trim() }),
        excerpt: endOf(build),
    });
}

/** `docker rmi -f` takes the name away from an image that a container uses, and leaves the image. */
export async function leftWithoutName(
    ref: string,
    history: readonly string[],
    context: CheckContext,
): Promise<Fail | undefined> {
    for (const { id } of (await allImages(context)).filter(({ tags }) => tags.length === 0)) {
        const lines = await historyOf(context, id);
        if (!history.every(wanted => lines.some(line => line.includes(wanted)))) continue;
        const users = (await allContainers(context)).filter(one => one.imageId === id).map(callOf);
        const removal = `docker rmi ${id.replace("sha256:", "").slice(0, 12)}`;
        return fail("image.only-untagged", {
            message:
                users.length === 0
                    ? msg(
                          "Only the name {image} is gone. The image itself is still there: `docker images` lists it as `{none}`. Remove it with `{command}`.",
                          { image: ref, none: "<none>", command: removal },
                      )
                    : msg(
                          "Only the name {image} is gone. The image itself is still there, because {count, plural, one {{containers} uses it} other {{containers} use it}}: `docker images` lists it as `{none}`. Remove it with `docker rm -f {names}`, and then `{command}`.",
                          {
                              image: ref,
                              count: users.length,
                              containers: list(users),
                              none: "<none>",
                              names: users.join(" "),
                              command: removal,
                          },
                      ),
            expected: msg("no such image"),
            found: msg("an untagged image"),
        });
    }
    return undefined;
}
