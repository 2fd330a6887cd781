/** One formatter for each language, loaded when it is first needed. Dockerfiles are formatted by their own service. */
import type { Plugin } from "prettier";
import { decodeText, encodeText } from "../../../shared/bytes/bytes";
import { DrydockError, messageOf } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";

export interface Indentation {
    tabSize: number;
    insertSpaces: boolean;
}

/** Throws, or rejects, if the text has mistakes. */
type Format = (text: string, indentation: Indentation) => string | Promise<string>;

const prettier = (parser: string, load: () => Promise<Plugin[]>) => async (): Promise<Format> => {
    const [{ format }, plugins] = await Promise.all([import("prettier/standalone"), load()]);
    return (text, { tabSize, insertSpaces }) =>
        format(text, { parser, plugins, tabWidth: tabSize, useTabs: !insertSpaces });
};

const script = () => Promise.all([import("prettier/plugins/babel"), import("prettier/plugins/estree")]);
const style = () => import("prettier/plugins/postcss");

const loaders: Readonly<Record<string, () => Promise<Format>>> = {
    javascript: prettier("babel", script),
    json: prettier("json", script),
    css: prettier("css", async () => [await style()]),
    html: prettier("html", async () => [await import("prettier/plugins/html"), await style(), ...(await script())]),
    markdown: prettier("markdown", async () => [await import("prettier/plugins/markdown")]),
    yaml: prettier("yaml", async () => [await import("prettier/plugins/yaml")]),
    python: async () => {
        const ruff = await import("./programs/ruff");
        await ruff.init();
        return (text, { tabSize, insertSpaces }) => ruff.formatPython(text, tabSize, insertSpaces);
    },
    shell: async () => {
        const shfmt = await import("@wasm-fmt/shfmt/vite");
        await shfmt.default();
        return (text, { tabSize, insertSpaces }) =>
            shfmt.format(text, "file.sh", { indent: insertSpaces ? tabSize : 0 });
    },
};

export const formattedLanguages: readonly string[] = Object.keys(loaders);

/** Rejects with "editor.no-formatter" if it cannot be loaded, and with "editor.not-formatted" if the text has mistakes. */
export async function formatText(language: string, text: string, indentation: Indentation): Promise<string> {
    const format = await loaders[language]!().catch((thrown: unknown) => {
        throw new DrydockError(
            "editor.no-formatter",
            msg("The formatter could not be loaded."),
            msg("Check the connection, then try again."),
            { cause: thrown },
        );
    });
    try {
        return await format(text, indentation);
    } catch (thrown) {
        const [why = ""] = withLine(messageOf(thrown), text).split("\n");
        throw new DrydockError(
            "editor.not-formatted",
            msg("The file was not formatted, because it has a mistake: {reason}.", { reason: why.replace(/\.$/, "") }),
            msg("Correct it, then format the file again."),
            { cause: thrown },
        );
    }
}

/** ruff names the place of a mistake in bytes, the editor shows lines. */
const withLine = (why: string, text: string): string =>
    why.replace(/ at byte range (\d+)\.\.\d+/, (_range, start: string) => {
        const before = decodeText(encodeText(text).subarray(0, Number(start)));
        return ` (line ${before.split("\n").length})`;
    });
