import { msg, type Translatable } from "../../../shared/i18n/message";

/** The language of a file by its name, and how that language is indented. */
export interface Language {
    id: string;
    label: Translatable;
    tabSize: number;
    spaces: boolean;
}

const plain: Language = { id: "plaintext", label: msg("Text", undefined, "kind of file"), tabSize: 4, spaces: true };
const dockerfile: Language = { id: "dockerfile", label: "Dockerfile", tabSize: 4, spaces: true };
const python: Language = { id: "python", label: "Python", tabSize: 4, spaces: true };
const yaml: Language = { id: "yaml", label: "YAML", tabSize: 2, spaces: true };
const shell: Language = { id: "shell", label: "Shell", tabSize: 4, spaces: true };
const markdown: Language = { id: "markdown", label: "Markdown", tabSize: 4, spaces: true };
const json: Language = { id: "json", label: "JSON", tabSize: 2, spaces: true };
const javascript: Language = { id: "javascript", label: "JavaScript", tabSize: 2, spaces: true };
const html: Language = { id: "html", label: "HTML", tabSize: 2, spaces: true };
const css: Language = { id: "css", label: "CSS", tabSize: 2, spaces: true };
const go: Language = { id: "go", label: "Go", tabSize: 4, spaces: false };
const ini: Language = { id: "ini", label: msg("Settings", undefined, "kind of file"), tabSize: 4, spaces: true };
const nginx: Language = { id: "nginx", label: "nginx", tabSize: 4, spaces: true };

const byExtension: Readonly<Record<string, Language>> = {
    dockerfile,
    py: python,
    yaml,
    yml: yaml,
    sh: shell,
    bash: shell,
    md: markdown,
    json,
    js: javascript,
    mjs: javascript,
    cjs: javascript,
    jsx: javascript,
    html,
    htm: html,
    css,
    go,
    ini,
    conf: ini,
    cfg: ini,
    toml: ini,
    env: ini,
};

const byProgram: Readonly<Record<string, Language>> = { sh: shell, bash: shell, dash: shell, python, node: javascript };

const byFence: Readonly<Record<string, string>> = {
    bash: "shell",
    sh: "shell",
    console: "shell",
    python: "python",
    py: "python",
    dockerfile: "dockerfile",
    yaml: "yaml",
    yml: "yaml",
    json: "json",
    nginx: "nginx",
    javascript: "javascript",
    js: "javascript",
    html: "html",
    css: "css",
    go: "go",
    ini: "ini",
    markdown: "markdown",
    md: "markdown",
};

/** `text` tells the language of a script whose name does not. */
export function languageOf(path: string, text = ""): Language {
    const name = path.slice(path.lastIndexOf("/") + 1);
    if (/^(Docker|Container)file(\..+)?$/i.test(name)) return dockerfile;
    if (/^\.env(\..+)?$/.test(name)) return ini;
    if (isNginxFile(path, name)) return nginx;
    return byExtension[name.slice(name.lastIndexOf(".") + 1).toLowerCase()] ?? byFirstLine(text) ?? plain;
}

/** "#!/usr/bin/env python3" */
function byFirstLine(text: string): Language | undefined {
    const [, program] = /^#!\s*(?:\S*\/env\s+)?(?:\S*\/)?([a-z]+)/.exec(text) ?? [];
    return program === undefined ? undefined : byProgram[program];
}

/** The editor's language for a fence's first word; undefined if it has no colours. */
export const languageOfFence = (word: string): string | undefined => byFence[word.toLowerCase()];

/** Also `compose.test.yaml` and `docker-compose.override.yml`, which are used with `-f` or beside another one. */
export const isComposeFile = (path: string): boolean => /(^|\/)(docker-)?compose(\.[^/]+)?\.ya?ml$/i.test(path);

/** Images of nginx read `nginx.conf`, and what is in `conf.d`. */
const isNginxFile = (path: string, name: string): boolean =>
    /^nginx\b.*\.conf(\.template)?$|^default\.conf(\.template)?$|\.nginx$/.test(name) ||
    (/(^|\/)(nginx|conf\.d|sites-(available|enabled))\//.test(path) && /\.conf(\.template)?$/.test(name));
