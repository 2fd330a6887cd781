/** Parses what a host page sends. */
import * as v from "valibot";
import { msg } from "../../../shared/i18n/message";
import { COUNT_LIMIT, FILE_LIMIT, TOTAL_LIMIT } from "../../../course/workspace/workspace";
import { encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { PROTOCOL_VERSION, type Request, type Setup } from "../../embed/protocol";

/** Characters. */
const COMMAND_LIMIT = 16_000;
const PATH_LIMIT = 1_000;
const MOST_TERMINALS = 8;

const sizeOf = (content: string | Uint8Array): number =>
    typeof content === "string" ? encodeText(content).length : content.length;

const fits = <Content extends string | Uint8Array>() =>
    v.check<Content, string>(content => sizeOf(content) <= FILE_LIMIT, `a file may have ${FILE_LIMIT >> 20} MiB`);
const text = (limit: number) => v.pipe(v.string(), v.maxLength(limit, `it may have ${limit} characters`));
const whole = (most: number) => v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(most));
const path = text(PATH_LIMIT);
const command = v.pipe(text(COMMAND_LIMIT), v.regex(/\S/, "it is empty"));
const theme = v.picklist(["light", "dark"]);

const setupSchema = v.object({
    theme,
    files: v.pipe(
        v.array(v.tuple([path, v.pipe(v.string(), fits())])),
        v.maxLength(COUNT_LIMIT, `there may be ${COUNT_LIMIT}`),
        v.check(
            files => files.reduce((sum, [, content]) => sum + sizeOf(content), 0) <= TOTAL_LIMIT,
            `together they may have ${TOTAL_LIMIT >> 20} MiB`,
        ),
    ),
    editor: v.boolean(),
    preview: v.optional(
        v.pipe(path, v.regex(/^(|auto|[1-9]\d{0,4}(\/.*)?)$/, 'write nothing, "auto", "8080" or "8080/path"')),
    ),
    // it becomes part of an address, so it has no dots
    lesson: v.optional(
        v.pipe(path, v.regex(/^@?[a-z0-9-]+(\/[a-z0-9-]+){0,2}$/, 'write an id such as "images/flask"')),
    ),
    step: v.optional(path),
    command: v.optional(command),
});

const requestSchema = v.variant("kind", [
    v.object({
        kind: v.literal("write"),
        path,
        content: v.pipe(v.union([v.string(), v.instance(Uint8Array)]), fits()),
    }),
    v.object({ kind: v.literal("read"), path }),
    v.object({
        kind: v.literal("run"),
        command,
        terminal: v.optional(whole(MOST_TERMINALS)),
        interrupt: v.optional(v.boolean()),
    }),
    v.object({ kind: v.literal("exec"), command }),
    v.object({ kind: v.literal("check") }),
    v.object({ kind: v.literal("preview"), port: whole(65_535), path: v.optional(v.pipe(path, v.startsWith("/"))) }),
    v.object({ kind: v.literal("theme"), theme }),
    v.object({ kind: v.literal("focus") }),
]);

function parse<Schema extends v.GenericSchema>(schema: Schema, value: unknown): v.InferOutput<Schema> {
    const parsed = v.safeParse(schema, value, { abortEarly: true });
    if (parsed.success) return parsed.output;
    const [issue] = parsed.issues;
    throw new DrydockError(
        "embed.bad-input",
        `The page gave the sandbox an invalid ${v.getDotPath(issue)?.split(".")[0] ?? "message"}: ${issue.message.slice(0, 200)}.`,
        "The page's author has to correct it.",
    );
}

/** Throws "embed.outdated" or "embed.bad-input". */
export function parseSetup(connect: unknown): Setup {
    const { drydock, setup } = parse(v.object({ drydock: v.number(), setup: v.unknown() }), connect);
    if (drydock !== PROTOCOL_VERSION)
        throw new DrydockError(
            "embed.outdated",
            msg("The page has another version of embed.js."),
            msg("Reload the page."),
        );
    return parse(setupSchema, setup);
}

const languageSchema = v.object({ setup: v.object({ language: text(35) }) });

/** Read before the rest, so that a refusal is in the reader's language too. */
export const languageIn = (connect: unknown): string | undefined =>
    v.is(languageSchema, connect) ? connect.setup.language : undefined;

/** Throws "embed.bad-input". */
export const parseRequest = (request: unknown): Request => parse(requestSchema, request);
