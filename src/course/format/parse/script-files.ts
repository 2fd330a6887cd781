/** Files of prepare/ that are sent as part of a `script` check, because the student can rewrite any file in the guest. */
import { encodeText } from "../../../shared/bytes/bytes";
import { suggestion } from "../../../shared/text/closest";
import { shellWord } from "../../../shared/text/shell-word";
import type { FileContent } from "../file-tree";
import type { YamlFile } from "../yaml/yaml-file";

/** For one check. A script is a single argument of `sh`, which Linux limits to 128 KiB, and quoting can quadruple a text. */
const MOST_BYTES = 20_000;

type Path = readonly (string | number)[];

export interface ScriptFields {
    run: string;
    helpers?: string;
    texts?: Record<string, string>;
}

export class ScriptFiles {
    /** The files that checks have named so far. */
    readonly used = new Set<string>();

    /** `sources`: the files in the lesson's folder prepare/. */
    constructor(private readonly sources: ReadonlyMap<string, FileContent>) {}

    /** The check with its files at the start of `run`. Problems go to `yaml`, below `path`. */
    inline({ helpers, texts = {}, ...spec }: ScriptFields, path: Path, yaml: YamlFile): ScriptFields {
        let bytes = 0;
        const read = (name: string, ...field: string[]): string => {
            const text = this.#text(name, [...path, ...field], yaml);
            if (bytes <= MOST_BYTES) bytes += encodeText(text.slice(0, MOST_BYTES + 1)).length;
            return bytes > MOST_BYTES ? "" : text;
        };
        const lines = Object.entries(texts).map(([name, file]) => `${name}=${shellWord(read(file, "texts", name))}`);
        if (helpers !== undefined) lines.push(forLinux(read(helpers, "helpers")));
        if (bytes > MOST_BYTES)
            yaml.problem(
                path,
                "lesson.too-large",
                `The files of this check are larger than ${MOST_BYTES / 1000} kB together, which is the limit.`,
                "Generate large data in the script, or compare a checksum.",
            );
        return { ...spec, run: [...lines, spec.run].join("\n") };
    }

    #text(name: string, path: Path, yaml: YamlFile): string {
        this.used.add(name);
        const content = this.sources.get(name);
        if (typeof content === "string" && !content.includes("\0")) return content;
        if (content === undefined) {
            const advice = this.sources.size > 0 ? suggestion(name, [...this.sources.keys()]) : `Add prepare/${name}.`;
            yaml.problem(path, "lesson.missing-file", `prepare/ has no ${name}.`, advice);
        } else yaml.problem(path, "lesson.bad-value", `prepare/${name} is not UTF-8 text.`, "Save it as UTF-8.");
        return "";
    }
}

const forLinux = (script: string): string => script.replace(/^\ufeff/, "").replace(/\r\n?/g, "\n");
