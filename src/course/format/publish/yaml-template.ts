/** A lesson's YAML before `{{name}}` is replaced. It is edited in that state, because each student gets other values. */
import { isAlias, isMap, isNode, isScalar, visit, type Document, type Node } from "yaml";
import { parseYaml, type YamlDocument } from "../yaml/yaml-document";

/** Between private-use characters a variable is part of a scalar; between braces it would be a map. */
const mask = (text: string): string => text.replace(/\{\{([a-z0-9-]+)\}\}/g, "\uE000$1\uE001");
const unmask = (text: string): string => text.replace(/\uE000([a-z0-9-]+)\uE001/g, "{{$1}}");

/** Keys and list positions; "*" stands for each one at its level. */
export type Pattern = readonly string[];

export class YamlTemplate {
    readonly #text: string;
    readonly #document: Document;
    #changed = false;

    /** undefined if the text is YAML only after its variables are replaced, or not at all. */
    static read(text: string): YamlTemplate | undefined {
        const parsed = parseYaml(mask(text));
        return parsed.refusal || parsed.document.errors.length > 0 ? undefined : new YamlTemplate(text, parsed);
    }

    private constructor(text: string, { document, targets }: YamlDocument) {
        this.#text = text;
        this.#document = document;
        // An alias may lead into what is removed, and an edit in one place must not change another.
        visit(document, {
            Alias: (_key, alias) => {
                this.#dropComments(alias);
                return targets.get(alias)?.clone() as Node | undefined;
            },
        });
        this.#dropComments(document);
        visit(document, {
            Node: (_key, node) => {
                this.#dropComments(node);
                if (!isAlias(node)) node.anchor = undefined;
            },
        });
    }

    /** Every text in it, keys aside. */
    texts(): string[] {
        const texts: string[] = [];
        visit(this.#document, {
            Scalar(key, { value }) {
                if (key !== "key" && typeof value === "string") texts.push(unmask(value));
            },
        });
        return texts;
    }

    textsAt(pattern: Pattern): string[] {
        return this.#nodesAt(pattern).flatMap(node =>
            isScalar(node) && typeof node.value === "string" ? [unmask(node.value)] : [],
        );
    }

    editTexts(pattern: Pattern, edit: (text: string) => string): void {
        for (const node of this.#nodesAt(pattern)) {
            if (!isScalar(node) || typeof node.value !== "string") continue;
            const edited = mask(edit(unmask(node.value)));
            this.#changed ||= edited !== node.value;
            node.value = edited;
        }
    }

    /** Removes those fields of the maps at `pattern` that `unwanted` names. */
    remove(pattern: Pattern, unwanted: (field: string) => boolean): void {
        for (const node of this.#nodesAt(pattern)) {
            if (!isMap(node)) continue;
            const kept = node.items.filter(({ key }) => !unwanted(String(key)));
            this.#changed ||= kept.length < node.items.length;
            node.items = kept;
        }
    }

    /** Sets a field of the maps at `pattern`, to plain data or to what `nodeAt` gave. */
    set(pattern: Pattern, field: string, value: unknown): void {
        for (const node of this.#nodesAt(pattern)) {
            if (!isMap(node)) continue;
            node.set(field, this.#document.createNode(value));
            this.#changed = true;
        }
    }

    /** The first value at `pattern`, as it is written. */
    nodeAt(pattern: Pattern): Node | undefined {
        return this.#nodesAt(pattern).find(isNode);
    }

    /** The same as plain data. */
    valueAt(pattern: Pattern): unknown {
        const node = this.nodeAt(pattern);
        return node && JSON.parse(unmask(JSON.stringify(node)));
    }

    /** Without comments. */
    toString(): string {
        return this.#changed ? unmask(this.#document.toString({ lineWidth: 0 })) : this.#text;
    }

    #dropComments(node: { comment?: string | null; commentBefore?: string | null }): void {
        this.#changed ||= Boolean(node.comment) || Boolean(node.commentBefore);
        node.comment = node.commentBefore = null;
    }

    #nodesAt(pattern: Pattern): unknown[] {
        return pattern.reduce<unknown[]>(
            (nodes, step) => nodes.flatMap(node => childrenOf(node, step)),
            [this.#document.contents],
        );
    }
}

function childrenOf(node: unknown, step: string): unknown[] {
    if (isMap(node)) return node.items.filter(({ key }) => step === "*" || String(key) === step).map(one => one.value);
    return step === "*" && isNode(node) && "items" in node ? node.items : [];
}
