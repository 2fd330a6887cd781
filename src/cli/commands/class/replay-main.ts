/** The process of one replay, or one run of a project's tests, for `class`. */
import { once } from "node:events";
import { openRelays } from "../../internet";
import { openMirror } from "../../mirror";
import { likenessOf } from "../../../classroom/grades/marking/similarity";
import { testProject } from "../../../classroom/verify/test-project";
import { SandboxRouter } from "../../../authoring/solve/sandbox-router";
import { conditionsOf } from "../../../classroom/verify/run-conditions";
import { lessonInFiles, lessonInPackage, readCatalog, type SourceLesson } from "../../../classroom/verify/catalog";
import { verifyRouted } from "../../../classroom/verify/verify-class";
import { openVm } from "../../../classroom/verify/vm";
import { readFrozen } from "../../../image/headless/frozen/folder";
import { frozenCoursesInScope, withFrozenCourses } from "../../../image/headless/frozen/scope";
import { currentImage } from "../../../image/store/current-image";
import { messageOf } from "../../../shared/errors";
import { withSandboxMachines } from "../../sandboxes";
import type { Finding, ReplayRequest, ReplayResponse } from "./verifier";

const stopped = new AbortController();
// not at once, so that a sandbox is removed first
for (const event of ["disconnect", "SIGTERM", "SIGINT"]) process.on(event, () => stopped.abort());

const openUnlessStopped: typeof openVm = async (lesson, signal, start) => {
    stopped.signal.throwIfAborted();
    return openVm(lesson, AbortSignal.any([signal, stopped.signal]), start);
};

async function findLesson(id: string, { courses, inMemory }: ReplayRequest): Promise<SourceLesson | undefined> {
    if (!inMemory) return (await readCatalog(courses)).find(id);
    return inMemory instanceof Uint8Array ? lessonInPackage(inMemory, id) : lessonInFiles(inMemory, id);
}

async function run(
    lesson: SourceLesson,
    { work, mirror: mirrored, milliseconds }: ReplayRequest,
    sandboxes: SandboxRouter | undefined,
): Promise<Finding> {
    if ("handed" in work)
        return verifyRouted(
            { ...work, withSeed: lesson.withSeed },
            { openVm: openUnlessStopped, milliseconds, sandboxes },
            () => undefined,
        );
    const conditions = await conditionsOf(lesson, frozenCoursesInScope(), mirrored);
    if (!work.files) return conditions;
    const [project, mirror, relays] = [lesson.withSeed(""), await openMirror(mirrored), await openRelays(mirrored)];
    return {
        run: await testProject(project, work.files, {
            sandboxes,
            mirror,
            relays,
            milliseconds,
            signal: stopped.signal,
        }),
        conditions,
        ...likenessOf(work.files, project),
    };
}

async function replay(request: ReplayRequest): Promise<Finding> {
    const { work, inMemory, sandboxes } = request;
    await currentImage(); // a missing image is the server's problem, not a verdict
    const id = "handed" in work ? work.handed.id : work.lesson;
    const lesson = await findLesson(id, request);
    if (!lesson || ("handed" in work && lesson.version !== work.progress.version))
        throw new Error(`The server no longer has this version of ${id}.`);
    const found = await withFrozenCourses(inMemory ? [] : [await readFrozen(lesson.course)], () =>
        withSandboxMachines(sandboxes, machines => run(lesson, request, machines && new SandboxRouter(machines))),
    );
    stopped.signal.throwIfAborted();
    return found;
}

const [request] = (await once(process, "message")) as [ReplayRequest];
const response: ReplayResponse = await replay(request).then(
    found => ({ found }),
    (thrown: unknown) => ({ problem: messageOf(thrown) }),
);
process.send!(response, () => process.exit());
