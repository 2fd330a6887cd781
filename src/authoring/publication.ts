/** Tells an author what `serve`, `site` and `course pack` publish of a course. */
import type { Publication } from "../course/format/publish/course-files";

/** A folder without a published file is named as a whole if it has more files than this. */
const LISTED = 5;

/** `shown`: the course's folder as the person named it. */
export function describePublication(shown: string, publication: Publication): string {
    const { solutions, revealed } = publication;
    const unused = unusedNames(publication);
    return [
        ...(unused.length > 0 ? [`Left out of ${shown}, because no lesson uses them:`] : []),
        ...unused.map(name => `  ${name}`),
        ...(solutions.published.length > 0
            ? [
                  `Students can read the solutions of ${shown}${solutions.withheld.length > 0 ? ", except those of challenges" : ""}. To withhold them, add "withholdSolutions: true" to its course.yaml.`,
              ]
            : [
                  `The solutions of ${shown} are withheld. Its checks with their expected answers, its hints and the text after {passed} are published: the page needs them.`,
              ]),
        ...revealed.map(
            ({ lesson, paths }) =>
                `Warning: ${lesson} starts from a withheld solution, so it publishes ${paths.join(", ")}. To avoid that, put other versions in its start/.`,
        ),
    ].join("\n");
}

function unusedNames({ files, unused }: Publication): string[] {
    const foldersOf = (path: string): string[] => [...path.matchAll(/\//g)].map(at => path.slice(0, at.index + 1));
    const inUse = new Set(["lessons/", ...[...files.keys()].flatMap(foldersOf)]);
    const groups = new Map<string, string[]>();
    for (const path of unused) {
        const group = foldersOf(path).find(folder => !inUse.has(folder)) ?? path;
        if (!groups.has(group)) groups.set(group, []);
        groups.get(group)!.push(path);
    }
    return [...groups]
        .flatMap(([group, paths]) => (paths.length > LISTED ? [`${group} (${paths.length} files)`] : paths))
        .map(name => name.slice("lessons/".length));
}
