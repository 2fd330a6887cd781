/** `class` in a checkout or an installed package. */
import { lessonInFiles, readCatalog, type SourceLesson } from "../../../classroom/verify/catalog";
import { courseOf, examCourseId } from "../../../course/format/lesson-address";
import { projectVersion } from "../../../shared/node/project";
import { servedMirror } from "../../../hosting/mirror/route";
import { RelayEndpoint } from "../../../hosting/relay/endpoint";
import { ensurePage } from "../../../hosting/server/page";
import { Builder } from "../../build/builder";
import { openServedImage } from "../../build/served-image";
import { openRelays } from "../../internet";
import { openMirror, type MirrorSettings } from "../../mirror";
import { separateExams } from "./exam-folders";
import type { ClassSettings } from "./options";
import { runClass } from "./run";
import type { OpenVerifier } from "./verifier";
import type { SandboxService } from "../../../hosting/sandboxes/service";
import type { SandboxSettings } from "../../sandboxes";
import { openSandboxes } from "../../served-sandboxes";
import type { PublishSettings } from "../../publishing/options";
import { openPublished } from "../../publishing/served";

/** `folders`: of the courses beside Drydock's own. */
export async function runInPackage(
    settings: ClassSettings,
    folders: string[] | undefined,
    publishing: PublishSettings,
    mirroring: MirrorSettings | undefined,
    sandboxing?: SandboxSettings,
    openVerifier?: OpenVerifier,
): Promise<void> {
    const { published, exams, examSources } = await separateExams(folders ?? []);
    const publish = await openPublished(
        published,
        publishing,
        folders?.filter(folder => !published.includes(folder)),
    );
    const sourceOf = async (id: string): Promise<SourceLesson | undefined> => {
        const exam = examSources.find(({ about }) => examCourseId(about.id) === courseOf(id));
        return exam ? lessonInFiles(exam, id) : (await readCatalog(published)).find(id);
    };
    const version = projectVersion();
    const mirror = await openMirror(mirroring);
    const relays = await openRelays(mirroring);
    const relay = relays && new RelayEndpoint(relays);
    const image = await openServedImage(new Builder());
    let sandboxes: SandboxService | undefined;
    try {
        sandboxes = await openSandboxes(sandboxing, {
            courses: folders ?? [],
            mirror,
            relays,
            packs: image.options.packs,
        });
        await runClass(
            { ...settings, sandboxes, relay, exams, sourceOf, verifier: openVerifier?.({ published, examSources }) },
            await publish({
                ...image.options,
                ...servedMirror(mirror),
                dist: await ensurePage(),
                version,
            }),
        );
    } finally {
        mirror?.close();
        await Promise.all([image.close(), sandboxes?.close()]);
    }
}
