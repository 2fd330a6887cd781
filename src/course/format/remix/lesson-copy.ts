/** Another course's lesson, while a remix adapts it. */
import { sha256 } from "@noble/hashes/sha2.js";
import { encodeText, toHex } from "../../../shared/bytes/bytes";
import { textOf, type FileContent } from "../file-tree";
import { parseDocument } from "../markdown/document";
import { uncommented } from "../markdown/markdown";
import { HIDDEN_FILE } from "../parse/hidden";
import { SAMPLES_FOLDER } from "../parse/project";
import { YamlTemplate } from "../publish/yaml-template";
import { ofProse, ofSolution, sectionOf, withSection } from "../step-sections";
import { isFields } from "../yaml/yaml-shape";
import type { Replacement } from "./schema";

/** The fields of a step that only `solve` reads. A site may have withheld them. */
const FOR_SOLVING = ["wrong", "accepts", "observe"];

/** They describe the failures of the step's original checks. */
const OF_CHECKS = ["wrong", "accepts", "why"];

export class LessonCopy {
    /** By path in the lesson's folder. */
    readonly files: Map<string, FileContent>;

    constructor(files: ReadonlyMap<string, FileContent>) {
        this.files = new Map(files);
    }

    get steps(): { id: string | undefined; title: string }[] {
        return parseDocument(this.#text("lesson.md")).steps;
    }

    /** Ids of lessons. */
    get prerequisites(): string[] {
        const { header } = parseDocument(this.#text("lesson.md"));
        return (header && YamlTemplate.read(header.text)?.textsAt(["requires", "lessons", "*"])) ?? [];
    }

    needsOf(step: string): string[] {
        return YamlTemplate.read(this.#text("checks.yaml"))?.textsAt([step, "needs", "*"]) ?? [];
    }

    stepText(step: string): string {
        return sectionOf(uncommented(this.#text("lesson.md")).text, ofProse, step);
    }

    stepField(step: string, field: string): unknown {
        return YamlTemplate.read(this.#text("checks.yaml"))?.valueAt([step, field]);
    }

    /** Of what the replacement covers. It is the same for the author's files and the published ones. */
    fingerprint(step: string, { text, checks = {} }: Pick<Replacement, "text" | "checks">): string {
        const fields = Object.keys(checks).filter(field => !FOR_SOLVING.includes(field));
        const covered = [
            text !== undefined && this.stepText(step),
            ...fields.sort().map(field => this.stepField(step, field)),
        ];
        const plain = JSON.stringify(covered, (_, value: unknown) =>
            typeof value === "string" ? uncommented(value).text.replace(/\s+/g, " ").trim() : value,
        );
        // with a prefix, YAML never takes it for a number
        return `sha-${toHex(sha256(encodeText(plain))).slice(0, 8)}`;
    }

    /** The steps that needed it need what it needed. */
    removeStep(step: string): void {
        const inherited = this.needsOf(step);
        this.#change("lesson.md", text => withSection(text, ofProse, step, undefined));
        this.#change("solve.sh", text => withSection(text, ofSolution, step, undefined));
        for (const file of ["checks.yaml", HIDDEN_FILE])
            this.#changeYaml(file, yaml => {
                yaml.remove([], id => id === step);
                for (const other of keysOf(yaml.valueAt([]))) {
                    const needs = yaml.textsAt([other, "needs", "*"]);
                    if (needs.includes(step))
                        yaml.set([other], "needs", [
                            ...new Set(needs.flatMap(one => (one === step ? inherited : one))),
                        ]);
                }
            });
        this.unlink(address => address === `#${step}`);
        this.#dropSamples();
    }

    /** `written`: gives a field of `checks` as it is written, since 1.10 is not 1.1. */
    replaceStep(step: string, { text, checks = {}, solve }: Replacement, written: (field: string) => unknown): void {
        if (text !== undefined) this.#change("lesson.md", whole => withSection(whole, ofProse, step, text));
        if (solve !== undefined) this.#change("solve.sh", whole => withSection(whole, ofSolution, step, solve));
        this.#changeYaml("checks.yaml", yaml => {
            if ("expect" in checks) yaml.remove([step], field => OF_CHECKS.includes(field));
            if (text !== undefined) {
                const observed = parseDocument(text).fences.map(
                    ({ action }) => action.kind === "run" && action.observe,
                );
                yaml.remove(
                    [step, "observe"],
                    id => !observed.includes(id) && !yaml.nodeAt([step, "observe", id, "run"]),
                );
            }
            for (const field of Object.keys(checks)) yaml.set([step], field, written(field));
        });
        if (Object.keys(checks).length > 0) this.#dropSamples();
    }

    /** Leaves only the words of those links. */
    unlink(isDead: (address: string) => boolean): void {
        for (const file of ["lesson.md", "checks.yaml"])
            this.#change(file, text =>
                text.replace(/\[([^[\]]*)\]\(((?:lesson:|#)[^()\s]*)\)/g, (link, words: string, address: string) =>
                    isDead(address) ? words : link,
                ),
            );
    }

    changeHeader(change: (header: YamlTemplate) => void): void {
        const { header } = parseDocument(this.#text("lesson.md"));
        const yaml = header && YamlTemplate.read(header.text);
        if (!yaml) return; // the parser reports it
        change(yaml);
        this.#change("lesson.md", text => text.replace(header.text, () => yaml.toString().trimEnd()));
    }

    /** Their expected marks are those of the original rubric. */
    #dropSamples(): void {
        for (const path of this.files.keys()) if (path.startsWith(`${SAMPLES_FOLDER}/`)) this.files.delete(path);
        this.changeHeader(header => header.remove([], field => field === "samples"));
    }

    #text(file: string): string {
        return textOf(this.files.get(file));
    }

    #change(file: string, change: (text: string) => string): void {
        if (this.files.has(file)) this.files.set(file, change(this.#text(file)));
    }

    #changeYaml(file: string, change: (yaml: YamlTemplate) => void): void {
        this.#change(file, text => {
            const yaml = YamlTemplate.read(text);
            if (yaml) change(yaml);
            return yaml?.toString() ?? text;
        });
    }
}

const keysOf = (value: unknown): string[] => (isFields(value) ? Object.keys(value) : []);
