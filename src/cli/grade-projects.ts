/** What `grades` needs to find a project's submissions, and to run its tests. */
import { packsOfFrozen } from "../authoring/frozen/needs";
import { packsOfLesson } from "../authoring/lesson-packs";
import { SandboxRouter } from "../authoring/solve/sandbox-router";
import type { GradedLesson } from "../classroom/grades/marks";
import type { Deadline } from "../classroom/grades/projects/late-days";
import { readProjects } from "../classroom/grades/projects/read-projects";
import { readSubmissions, type Submissions } from "../classroom/grades/submissions/submissions";
import type { SourceCatalog, SourceLesson } from "../classroom/verify/catalog";
import { testProjects, type ClassProject, type ProjectOptions } from "../classroom/verify/class-projects";
import { filesOf } from "../course/format/file-tree";
import { readFrozen } from "../image/headless/frozen/folder";
import { withFrozenCourses } from "../image/headless/frozen/scope";
import { currentImage } from "../image/store/current-image";
import { openRelays } from "./internet";
import { openMirror, type MirrorSettings } from "./mirror";
import { withSandboxMachines, type SandboxSettings } from "./sandboxes";

/** A project's files are marked if it is the only lesson named, or the only project and there are no hand-ins. */
export async function findSubmissions(
    source: string,
    catalog: SourceCatalog,
    { only, output, ...deadline }: Deadline & { only: readonly GradedLesson[] | undefined; output: string },
): Promise<Submissions> {
    const handIns = only?.length === 1 && only[0]!.project ? undefined : await readSubmissions(source, output);
    const projects = (only ?? catalog.lessons).filter(({ project }) => project);
    if (handIns && (handIns.read.length > 0 || projects.length !== 1)) return handIns;
    const lesson = catalog.find(projects[0]!.id)!;
    const { start, solution } = lesson.withSeed("");
    const paths = [...filesOf(start).keys(), ...filesOf(solution).keys()];
    const found = await readProjects(source, {
        lesson,
        paths,
        isProject: id => catalog.find(id) === lesson,
        output,
        ...deadline,
    });
    return found ?? handIns ?? readSubmissions(source, output);
}

/** Builds the packs that they need, and that the image lacks. */
export async function preparePacks(lessons: readonly SourceLesson[]): Promise<void> {
    const frozen = await Promise.all(lessons.map(({ course }) => readFrozen(course)));
    const ofFrozen = frozen.flatMap(({ projects }) => packsOfFrozen(projects));
    const packs = [...new Set([...lessons.flatMap(({ withSeed }) => packsOfLesson(withSeed(""))), ...ofFrozen])];
    const built = (await currentImage()).manifest.packs;
    if (built !== undefined && packs.some(name => !built.some(pack => pack.name === name)))
        await (await import("./set-up")).setUp({ image: true, packs });
}

interface Settings extends Pick<ProjectOptions, "folder" | "only" | "jobs"> {
    sandboxes: SandboxSettings | undefined;
    mirror: MirrorSettings | undefined;
    milliseconds: number;
}

/** The emulator is loaded only here. */
export async function testAll(projects: readonly ClassProject[], settings: Settings): Promise<void> {
    const [{ testProject }, { conditionsOf }, { buildPack }] = await Promise.all([
        import("../classroom/verify/test-project"),
        import("../classroom/verify/run-conditions"),
        import("./build/on-demand"),
    ]);
    const mirror = await openMirror(settings.mirror);
    const relays = await openRelays(settings.mirror);
    await withSandboxMachines(settings.sandboxes, machines => {
        const options = {
            sandboxes: machines && new SandboxRouter(machines),
            mirror,
            relays,
            buildPack,
            milliseconds: settings.milliseconds,
        };
        return testProjects(projects, {
            ...settings,
            prepare: preparePacks,
            conditionsOf: async lesson => conditionsOf(lesson, [await readFrozen(lesson.course)], settings.mirror),
            say: line => console.error(line),
            test: async (lesson, files) =>
                withFrozenCourses([await readFrozen(lesson.course)], () =>
                    testProject(lesson.withSeed(""), files, options),
                ),
        });
    }).finally(() => mirror?.close());
}
