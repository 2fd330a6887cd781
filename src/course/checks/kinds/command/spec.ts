/** The fields of the check kind `command`. */
import * as v from "valibot";
import { count, pattern, text, texts, wanted } from "../../fields";

export const schema = v.pipe(
    v.strictObject({
        ran: v.optional(
            v.pipe(
                v.union([text(""), v.pipe(v.array(text("")), v.minLength(1, "needs at least one command"))]),
                v.description(
                    "The command, such as `docker ps -a`, or a list of commands of which any will do. `*` in a word is any text, and `...` any further words. Spelling makes no difference: flag forms and order, further flags, `sudo`, chains, pipes, redirections, variables, ids for names. Of several pasted lines that were then edited at the prompt, only the first counts.",
                ),
            ),
        ),
        without: v.optional(texts("Flags that the command must not have: `--scale`.")),
        prints: v.optional(
            texts(
                "Texts that it must print, each within one line of its last 4 KB. `...` stands for any text. Without `ran`, any command counts that does not contain the texts itself.",
            ),
        ),
        matches: v.optional(
            pattern("A last resort: a regular expression that the line, or one of its commands, must match."),
        ),
        wanted: wanted("`docker logs clock`, with or without `-f`"),
        code: v.optional(
            v.pipe(
                v.union([v.pipe(v.number(), v.integer()), v.literal("any")]),
                v.description("The exit status it must have; `any` for any. Default: 0, or any with `prints` alone."),
            ),
        ),
        count: v.optional(count("How many times at least, in this step. Default: 1.")),
    }),
    v.check(
        spec => spec.ran !== undefined || spec.matches !== undefined || spec.prints !== undefined,
        "needs `ran`, `prints` or `matches`",
    ),
    v.check(spec => spec.without === undefined || spec.ran !== undefined, "needs `ran` for `without`"),
);

export type CommandSpec = v.InferOutput<typeof schema>;

/** The commands of `ran`; the first is the one to recommend. */
export const choicesOf = ({ ran }: CommandSpec): string[] => [ran ?? []].flat();
