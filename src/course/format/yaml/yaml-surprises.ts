/** Valid YAML that probably does not say what its author meant. */
import { isPair, isScalar, visit, type Document, type Scalar } from "yaml";
import type { YamlRefusal } from "./yaml-document";

type Said = Omit<YamlRefusal, "offset">;

/** Fields that hold sentences, in which a "#" is more likely a sign than a comment. */
const SENTENCES = new Set("title summary objectives goal hints ask choices explain why wanted".split(" "));

export function surprisesIn(document: Document, text: string): YamlRefusal[] {
    const found: YamlRefusal[] = [];
    visit(document, {
        Scalar(_key, node, above) {
            const fields = above.flatMap(one => (isPair(one) && isScalar(one.key) ? String(one.key.value) : []));
            const [offset, end] = node.range!;
            const after = /^[ \t]+#.{0,40}/.exec(text.slice(end, end + 200))?.[0] ?? "";
            const said =
                droppedTag(node) ??
                invisible(node, fields) ??
                (node.type === "PLAIN"
                    ? (curlyQuotes(node, fields) ?? cutOff(node, fields, after) ?? composeNumber(node, fields))
                    : undefined);
            if (said) found.push({ offset, ...said });
        },
    });
    return found;
}

/** `run: ! grep -q x file` */
function droppedTag({ tag }: Scalar): Said | undefined {
    if (!tag?.startsWith("!")) return undefined;
    return {
        code: "lesson.yaml-tag",
        message: `YAML takes "${tag}" for a tag and drops it from the text.`,
        advice: "Put text that begins with ! in quotes.",
    };
}

/** What a check compares must be what students can type. */
function invisible({ source = "" }: Scalar, fields: readonly string[]): Said | undefined {
    if (fields[1] !== "expect" || fields.some(field => SENTENCES.has(field)) || fields.at(-1) === "accept")
        return undefined;
    const [character] = /[\u00a0\u200b\u202f\ufeff]|[\u0300-\u036f]/.exec(source) ?? [];
    if (character === undefined) return undefined;
    const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
    return {
        code: "lesson.invisible-character",
        message: `This value has U+${code}, a special space or a separate accent, which students will not type.`,
        advice: "Type the value again instead of pasting it.",
    };
}

function curlyQuotes({ source = "" }: Scalar, fields: readonly string[]): Said | undefined {
    // a comma between the quotes ends an item of a list in brackets, so the closing one may be missing
    const isAround = /^[“”„‘’‚]([^“”‘’]*|.*[“”‘’])$/s.test(source);
    const isInCommand = fields.some(field => ["run", "ran", "undo"].includes(field)) && /[\s=][“„‘]/.test(source);
    if (!isAround && !isInCommand) return undefined;
    return {
        code: "lesson.curly-quotes",
        message: `The curly quotes are part of the value: ${source.slice(0, 60)}`,
        advice: "Replace them with straight quotes. If they are meant, put straight quotes around the whole value.",
    };
}

/** `- See slide #12.` A comment is set off by a space after its sign; after a sentence, also by a full stop or two spaces. */
function cutOff({ source = "" }: Scalar, fields: readonly string[], after: string): Said | undefined {
    const isInSentence = fields.slice(-2).some(field => SENTENCES.has(field)) && !/[.!?]$/.test(source);
    if (source === "" || !(/^ #[^\s#]/.test(after) || (isInSentence && after.startsWith(" #")))) return undefined;
    return {
        code: "lesson.cut-by-comment",
        message: `\`#\` begins a comment in YAML, so the value ends before "${after.trim()}".`,
        advice: "Put the whole text in quotes. If it is a comment, put two spaces before the `#`.",
    };
}

/** This field has the structure of a compose file, and is read as Compose reads the student's. */
function composeNumber({ value, source }: Scalar, fields: readonly string[]): Said | undefined {
    const isInFile = fields[2] === "compose" && fields[3] === "file" && fields.at(-1) !== "cpus";
    if (!isInFile || typeof value !== "number" || String(value) === source) return undefined;
    return {
        code: "lesson.compose-number",
        message: `In a compose file, ${source} without quotes is the number ${value}.`,
        advice: `Write "${source}" if the text is meant.`,
    };
}
