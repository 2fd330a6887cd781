import { fieldsOf } from "../formats/deb-repository";
import type { Tree } from "../tree/tree";
import { DATABASE, type Fields } from "./database";
import { joinLines } from "./lines";

const FOLDER = "/var/cache/debconf";

/** Answers that debconf does not ask for again. */
const ANSWERS: Readonly<Record<string, string>> = {
    // its dialogs need programs that are not there, and each try would be a warning
    "debconf/frontend": "Noninteractive",
    "tzdata/Areas": "Etc",
    "tzdata/Zones/Etc": "UTC",
    "libpam-runtime/profiles": "unix",
};

/**
 * debconf's databases, with the questions of the installed packages. They have no translations, which are most of the
 * 800 KB that debconf would otherwise parse for every script that uses it.
 */
export function writeDebconf(tree: Tree): void {
    const questions = new Map<string, { template: Fields; owners: string[] }>();
    for (const path of tree.glob(`${DATABASE}/info/*.templates`))
        for (const template of tree.text(path).trim().split(/\n\n+/).map(fieldsOf)) {
            const name = template.get("Template")!;
            const owner = /([^/]+)\.templates$/.exec(path)![1]!;
            questions.set(name, { template, owners: [...(questions.get(name)?.owners ?? []), owner] });
        }
    const sorted = [...questions].sort(([one], [other]) => (one < other ? -1 : 1));
    const config = sorted.map(([name, { owners }]) =>
        paragraph({
            Name: name,
            Template: name,
            Value: ANSWERS[name],
            Owners: owners.join(", "),
            Flags: ANSWERS[name] && "seen",
        }),
    );
    const templates = sorted.map(([name, { template }]) => {
        const [description, ...extended] = template.get("Description")!.split("\n");
        return paragraph({
            Name: name,
            Choices: template.get("Choices"),
            "Choices-c": template.get("Choices-C"),
            Default: template.get("Default"),
            Description: description,
            Extended_description: unfold(extended),
            Type: template.get("Type"),
            Owners: name,
        });
    });
    tree.write(`${FOLDER}/config.dat`, joinLines(config));
    tree.write(`${FOLDER}/templates.dat`, joinLines(templates));
    tree.write(`${FOLDER}/passwords.dat`, "", { mode: 0o600 });
}

const paragraph = (fields: Record<string, string | undefined>): string =>
    joinLines(
        Object.entries(fields).flatMap(([name, value]) => (value ? `${name}: ${value.replaceAll("\n", "\\n")}` : [])),
    );

/** Joins the lines of each paragraph, except those that are indented further. */
const unfold = (lines: readonly string[]): string =>
    lines
        .map(line => (line === " ." ? "" : line.slice(1)))
        .join("\n")
        .replace(/(?<=^\S.*)\n(?=\S)/gm, " ");
