/** The check kind `event`: something the engine reported in this step. */
import * as v from "valibot";
import type { DockerEvent } from "../../../../machine/docker/docker";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { eventAdvice, eventInWords } from "./words";
import { count, pairs, text } from "../../fields";
import { sameImage } from "../../../../shared/domain/image-reference";
import { list, msg, sentences, type Message } from "../../../../shared/i18n/message";
import { failer, pass } from "../../outcome";
import { imageDetails } from "../../inspect/look";
import { samePath } from "../../inspect/paths";
import { idOfTag } from "../../inspect/same-image";
import { isScratchVolume } from "../../scratch/volumes";

const schema = v.strictObject({
    type: text("What it happened to: `container`, `image`, `network`, `volume`."),
    action: text(
        "What happened, in the engine's words: `create`, `start`, `die`, `kill`, `stop`, `destroy`, `tag`, `pull`, `connect`. `docker stop` gives `stop`, which `docker kill` does not.",
    ),
    attributes: v.optional(
        pairs("Attributes that the engine reported with it: `{ image: docker-flask:1.0, exitCode: 0 }`."),
    ),
    count: v.optional(count("How many times at least, in this step. Default: 1.")),
});

export type EventSpec = v.InferOutput<typeof schema>;

const failures = {
    "event.never": "It has not happened in this step.",
    "event.earlier": "It happened before this step began.",
    "event.other": "It has happened, but with other attributes.",
    "event.other-way": "The container has exited, but not by `docker stop`.",
    "event.too-few": "It has happened too few times.",
};
const fail = failer(failures);

export const event: CheckKind<EventSpec> = {
    name: "event",
    summary: "Something the engine reported in this step, as `docker events` shows it.",
    schema,
    failures,
    describe: spec => msg("that {event}", { event: eventInWords(spec) }, "what a check looks for"),
    run,
};

async function run(spec: EventSpec, context: CheckContext): Promise<CheckResult> {
    const { attributes = {}, count: often = 1 } = spec;
    const alike = context.events.filter(
        one => isAction(one, spec.type, spec.action) && !isScratchVolume(context, one.id),
    );
    const agrees = await agreement(attributes, context);
    const fitting = alike.filter(one => agrees(one));
    const now = fitting.filter(one => one.time > context.began);
    const expected = eventInWords(spec);
    if (now.length >= often) return pass(msg("This has happened: {event}.", { event: expected }));
    if (now.length > 0)
        return fail("event.too-few", {
            message: msg(
                "This has happened {found, plural, =1 {once} =2 {twice} other {# times}} so far: {event}. It needs to happen {wanted, plural, =1 {once} =2 {twice} other {# times}} in this step, so do it again.",
                { found: now.length, event: expected, wanted: often },
            ),
            expected: howOften(often),
            found: howOften(now.length),
        });
    const advice = eventAdvice(spec);
    const ended = context.events.findLast(
        one => isAction(one, "container", "die") && agrees(one) && one.time > context.began,
    );
    if (spec.type === "container" && spec.action === "stop" && ended) {
        const name = ended.attributes["name"] ?? "";
        return fail("event.other-way", {
            message: msg(
                "The container {name} has exited, but not by `docker stop`, which gives its process time to shut down. Start it again with `docker start {name}`, then run `docker stop {name}`.",
                { name },
            ),
            expected,
            found: msg("it exited for another reason"),
        });
    }
    if (fitting.length > 0)
        return fail("event.earlier", {
            message: sentences(
                msg("This happened before this step began: {event}. Do it again now.", { event: expected }),
                advice,
            ),
            expected: msg("{event}, in this step", { event: expected }),
            found: msg("only earlier"),
        });
    const last = alike.findLast(one => one.time > context.began);
    if (!last)
        return fail("event.never", {
            message: sentences(msg("This has not happened yet in this step: {event}.", { event: expected }), advice),
            expected,
            found: msg("it has not happened in this step"),
        });
    const found = Object.fromEntries(Object.keys(attributes).map(key => [key, last.attributes[key] ?? "<none>"]));
    return fail("event.other", {
        message: sentences(
            msg("This has happened: {found}. But this step expects something else: {event}.", {
                found: eventInWords({ ...spec, attributes: found }),
                event: expected,
            }),
            advice,
        ),
        expected,
        found: list(Object.entries(found).map(([key, value]) => `${key}: ${value}`)),
    });
}

const howOften = (count: number): Message => msg("{count, plural, =1 {once} =2 {twice} other {# times}}", { count });

/** An exec's action carries its command line: "exec_create: python --version". */
const isAction = (one: DockerEvent, type: string, action: string) =>
    one.type === type && (one.action === action || one.action.startsWith(`${action}:`));

/** Makes a test for events with these attributes, however their image names and paths are spelled. */
async function agreement(
    wanted: Record<string, string>,
    context: CheckContext,
): Promise<(one: DockerEvent) => boolean> {
    const id = wanted["image"] === undefined ? undefined : await idOfTag(context, wanted["image"]);
    const tags = id === undefined ? [] : ((await imageDetails(context, wanted["image"]!))?.tags ?? []);
    const isId = (name: string) => id?.replace("sha256:", "").startsWith(name.replace("sha256:", "")) === true;
    return one =>
        Object.entries(wanted).every(([key, value]) => {
            const found = one.attributes[key];
            if (found === undefined || found === value) return found === value;
            if (key === "image") return isId(found) || [value, ...tags].some(tag => sameImage(found, tag));
            // a pull or a push has its tag only in the id
            if (key === "name" && one.type === "image")
                return sameImage(one.action === "pull" || one.action === "push" ? one.id : found, value);
            return key === "destination" && samePath(found, value);
        });
}
