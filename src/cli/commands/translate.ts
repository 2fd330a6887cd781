/** `translate LANGUAGE [lesson…]`: writes the files that a translator fills in. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join, posix } from "node:path";
import { parseArgs } from "node:util";
import { closest, distance } from "fastest-levenshtein";
import { chooseFrom, readCourses } from "../../authoring/course-folder";
import { CourseFiles } from "../../course/format/read/course-files";
import { translatedFolders } from "../../course/format/translation/folders";
import { TRANSLATIONS } from "../../course/format/translation/paths";
import { malformedLines, poFiles, shownEntries, templateOf, updatedPo } from "../../course/format/translation/po-files";
import { sourceTexts } from "../../course/format/translation/source-texts";
import { DrydockError } from "../../shared/errors";
import { languageTag } from "../../shared/i18n/best-language";
import { usage } from "../../shared/node/usage";
import type { Command } from "../command";

/** The earlier wording of a text, if less than half of it has changed. */
function nearest(text: string, candidates: string[]): string | undefined {
    const found = candidates.length > 0 ? closest(text, candidates) : undefined;
    return found !== undefined && distance(text, found) < text.length / 2 ? found : undefined;
}

export const translate: Command = {
    name: "translate",
    summary: "write or update the files for a translation of lessons",
    help: `npm run drydock -- translate LANGUAGE [--template] [--course FOLDER] [lesson…]

Writes translations/LANGUAGE.po into the folder of each lesson, of its part and of the course, and prints how much of each is
translated. LANGUAGE is a tag such as es or zh-CN. Name a lesson by its id or its folder; without names it takes all.

Existing translations stay. Where the source has changed, the earlier translation is marked as fuzzy, and students see the source
until somebody has corrected it.

  --template      also write translations/messages.pot, from which Weblate starts further languages
  --course FOLDER the course in this folder instead of Drydock's own`,

    async run(argv) {
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: { course: { type: "string", multiple: true, default: [] }, template: { type: "boolean" } },
        });
        const [name, ...lessons] = positionals;
        const language = name === undefined ? undefined : languageTag(name);
        if (language === undefined) throw usage("translate", "name a language by its tag, such as es or zh-CN");
        for (const [course, chosen] of chooseFrom("translate", lessons, await readCourses(values.course))) {
            const files = CourseFiles.from(course.files);
            const wanted = new Set([...chosen.values()].flatMap(one => [one, posix.dirname(one), "lessons"]));
            for (const [folder, own] of translatedFolders(files)) {
                // a borrowed lesson brings its translations from its own course
                const sources = wanted.has(folder) && !files.originOf(`${folder}/lesson.md`) ? sourceTexts(own) : [];
                if (sources.length === 0) continue;
                const before = poFiles(own).find(one => one.language === language);
                const path = `${folder}/${before?.path ?? `${TRANSLATIONS}/${language}.po`}`.slice("lessons/".length);
                const [line] = malformedLines(before?.content ?? "");
                if (line !== undefined)
                    throw new DrydockError(
                        "translate.malformed",
                        `${course.shown}/${path}:${line} is not in the PO format, so updating the file would lose text.`,
                        "Correct that line, then run the command again.",
                    );
                const content = updatedPo(before?.content ?? "", language, sources, nearest);
                await mkdir(dirname(join(course.folder, path)), { recursive: true });
                // a file that was not read, such as a symbolic link, must not be replaced
                await writeFile(join(course.folder, path), content, { flag: before ? "w" : "wx" });
                console.log(
                    `${course.shown}/${path}: ${shownEntries(content, sources).length} of ${sources.length} translated`,
                );
                if (values.template) {
                    const template = join(course.folder, dirname(path), "messages.pot");
                    await rm(template, { force: true }); // writing would follow a symbolic link
                    await writeFile(template, templateOf(sources));
                }
            }
        }
        return 0;
    },
};
