/** JSON with the line of every value. Comments and a comma after the last item are accepted, as many tools do. */
import { findNodeAtLocation, parseTree, printParseErrorCode, type Node, type ParseError } from "jsonc-parser";
import { DrydockError } from "../../shared/errors";

type Path = (string | number)[];

export class JsonFile {
    readonly #root: Node;

    /** Throws "import.bad-json", with the line. */
    constructor(
        readonly file: string,
        readonly text: string,
    ) {
        const errors: ParseError[] = [];
        const root = parseTree(text, errors, { allowTrailingComma: true });
        const [error] = errors;
        if (error || !root)
            throw new DrydockError(
                "import.bad-json",
                `${file}:${this.#lineAt(error?.offset ?? 0)}: This is not JSON: ${inWords(error)}.`,
                "Correct that line, or the one above it: a comma, a quote or a bracket is missing or too many.",
            );
        this.#root = root;
    }

    /** The text at `path`; undefined if there is none, or if it is empty. */
    string(...path: Path): string | undefined {
        const value: unknown = this.#node(path)?.value;
        return typeof value === "string" && value.trim() !== "" ? value : undefined;
    }

    /** How many items the list at `path` has. */
    count(...path: Path): number {
        const node = this.#node(path);
        return node?.type === "array" ? (node.children?.length ?? 0) : 0;
    }

    /** The names of the fields at `path`. */
    keys(...path: Path): string[] {
        const node = this.#node(path);
        if (node?.type !== "object") return [];
        return (node.children ?? []).map(property => String(property.children?.[0]?.value));
    }

    has(...path: Path): boolean {
        return this.#node(path) !== undefined;
    }

    /** Line of the value at `path`, or of the nearest value above it. */
    lineOf(...path: Path): number {
        for (let length = path.length; length > 0; length--) {
            const node = this.#node(path.slice(0, length));
            if (node) return this.#lineAt(node.offset);
        }
        return 1;
    }

    #node(path: Path): Node | undefined {
        return path.length === 0 ? this.#root : findNodeAtLocation(this.#root, path);
    }

    #lineAt(offset: number): number {
        return this.text.slice(0, offset).split("\n").length;
    }
}

/** "CommaExpected" → "comma expected" */
const inWords = (error: ParseError | undefined): string =>
    error === undefined
        ? "the file is empty"
        : printParseErrorCode(error.error)
              .replace(/([a-z])([A-Z])/g, "$1 $2")
              .toLowerCase();
