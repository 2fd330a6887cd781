/** What `serve` and `class` publish, as options of the server. */
import { lessonsOf, packsOfLesson } from "../../authoring/lesson-packs";
import { readSelection, unusedCheckpoints, type Selection } from "../../authoring/selection";
import { ServedCourses } from "../../authoring/served-courses";
import { kindOf, LARGE_KINDS } from "../../course/format/cluster-setup/registry";
import { isPlayground, playgroundId } from "../../course/format/lesson-address";
import type { ServerOptions } from "../../hosting/server/server";
import { bytesOf } from "../../hosting/site/content";
import { filesBelow } from "../../hosting/site/files-below";
import type { Content } from "../../hosting/site/site-options";
import { isOfCheckpoints, removeLessons, WEBCONTAINER_PAGE } from "../../hosting/site/without-lessons";
import { checkpointPack, packPath } from "../../shared/domain/pack-status";
import { fixedImage, missingPacks, warnOfMissingPacks } from "../build/fixed-image";
import { selectionConfig, type PublishSettings } from "./options";
import { readCourses } from "../../authoring/course-folder";

/**
 * Resolves to what adds the courses and their limits to a server. `examFolders` are not published, but need packs and
 * clusters too. Rejects as `readSelection` and `ServedCourses.open` do.
 */
export async function openPublished(
    folders: readonly string[],
    { only, webContainers, embedOrigins }: PublishSettings,
    examFolders: readonly string[] = [],
): Promise<(server: ServerOptions) => Promise<ServerOptions>> {
    const fixed = await fixedImage();
    // parsing every lesson takes seconds, which the usual start is spared
    const isLimited = only.length > 0 || fixed !== undefined;
    const exams = isLimited && examFolders.length > 0 ? (await readCourses(examFolders)).flatMap(lessonsOf) : [];
    const clusters = exams
        .flatMap(({ cluster }) => (cluster ? playgroundId(kindOf(cluster)) : []))
        .filter(isPlayground);
    const selection = isLimited
        ? await readSelection(folders, only.length > 0 ? [...only, ...clusters] : [])
        : undefined;
    const courses = await ServedCourses.open(folders, text => console.error(text), selection?.isSelected);
    const config: Record<string, unknown> = {
        ...(!webContainers && { webContainers }),
    };
    if (selection) {
        const { others, warnings } = selection;
        const own = selection.own.filter(
            one => !fixed || !isPlayground(one.id) || missingPacks(fixed, packsOfLesson(one)).length === 0,
        );
        for (const warning of warnings) console.error(warning);
        await warnOfMissingPacks(async () => [...exams, ...others, ...own]);
        Object.assign(config, selectionConfig({ own, others }));
    }
    const leftOut = selection?.leftOut.map(({ id }) => id) ?? [];
    const isUnused = selection && unusedBy(selection);
    return async server => ({
        ...server,
        courses,
        embedOrigins,
        config: { ...server.config, ...config },
        ...(leftOut.length > 0 && { lessons: await lessonsWithout(server.dist, leftOut) }),
        isLeftOut: path => (!webContainers && path === WEBCONTAINER_PAGE) || isUnused?.(path) === true,
    });
}

/** The prebuilt checkpoints of what is left out, and the routes that would build them. */
function unusedBy(selection: Selection): (path: string) => boolean {
    const stems = unusedCheckpoints(selection);
    const kinds = LARGE_KINDS.filter(kind => selection.leftOut.some(({ id }) => id === playgroundId(kind)));
    const builds = kinds.map(kind => packPath(checkpointPack(kind)));
    return path => builds.includes(path) || isOfCheckpoints(/^vm\/prepared\/(.+)/.exec(path)?.[1] ?? "", stems);
}

async function lessonsWithout(dist: string, ids: readonly string[]): Promise<ServerOptions["lessons"]> {
    const files = new Map<string, Content>(await filesBelow(dist));
    await removeLessons(files, ids);
    return async path => {
        const content = files.get(`lessons/${path}`);
        return content === undefined ? undefined : bytesOf(content);
    };
}
