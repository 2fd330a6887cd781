/** Which courses and packs go into a site. */
import { join } from "node:path";
import { ownCourse, readCourses } from "../../../authoring/course-folder";
import { packsOfFrozen } from "../../../authoring/frozen/needs";
import { packsOfLesson } from "../../../authoring/lesson-packs";
import { ServedCourses } from "../../../authoring/served-courses";
import { readFrozen, verifyFrozen } from "../../../image/headless/frozen/folder";
import {
    CONDA,
    CORE,
    packs as allPacks,
    packsOfImages,
    PIP,
    SAMPLES,
    withNeeds,
} from "../../../image/builder/packs/list";
import { isLargeKind, kindOf, LARGE_KINDS, packWithCheckpoint } from "../../../course/format/cluster-setup/registry";
import type { Lesson } from "../../../course/format/lesson";
import { isPlayground } from "../../../course/format/lesson-address";
import { debsNamedBy } from "../../../course/format/requirements/uses-packages";
import { packOfImage } from "../../../hosting/site/image/hub-part";
import type { Content, SiteOptions } from "../../../hosting/site/site-options";
import { selectionConfig } from "../../publishing/options";
import { select, unusedCheckpoints } from "../../../authoring/selection";

const APT = "apt";

/** These do not fit into a default site, so their lessons are published only on request. */
const LARGE_PACKS = [...LARGE_KINDS, "postgres", "prometheus", CONDA];

const comesWith = (pack: string, lesson: Lesson): boolean =>
    isLargeKind(pack) && lesson.cluster
        ? Boolean(lesson.cluster[pack])
        : packsOfImages(lesson.requires.images).includes(pack);

/** What students install unasked, to look around in a container: 11 MB with their dependencies. */
const EVERYDAY_DEBS = ["curl", "nano", "procps", "iputils-ping", "tree", "jq"];

/** Two thirds of the Python index, which no lesson of a default site installs: the largest packages, and those that need them. */
const LARGE_WHEELS: readonly string[] = [
    "django",
    "fastapi",
    "flask-sqlalchemy",
    "psycopg2-binary",
    "pydantic",
    "pydantic-core",
    "pygments",
    "pytest",
    "sqlalchemy",
];

/** The lesson that comes with the pack postgres installs its driver. */
const largeWheelsBeside = (packs: readonly string[]): readonly string[] =>
    packs.includes("postgres") ? LARGE_WHEELS.filter(name => name !== "psycopg2-binary") : LARGE_WHEELS;

export interface SiteContent extends Pick<
    SiteOptions,
    "packs" | "debs" | "withoutWheels" | "withoutLessons" | "withoutCheckpoints" | "courses" | "config"
> {
    /** Ids of the lessons of Drydock's own course and of the playgrounds, for which checkpoints are prebuilt. */
    ownLessons: string[];
}

/** `asked`: further packs, or "all". `tell` gets mistakes, and what is published. Rejects as `ServedCourses.open` and `verifyFrozen` do. */
export async function siteContent(
    folders: readonly string[],
    asked: readonly string[],
    tell: (text: string) => void,
    only: readonly string[] = [],
): Promise<SiteContent> {
    const further = withNeeds(asked.includes("all") ? allPacks.map(({ name }) => name) : asked);
    const read = folders.length > 0 ? await readCourses(folders) : [];
    const selection = select(await ownCourse(), read, only);
    const served = await ServedCourses.open(folders, tell, selection.isSelected);
    for (const warning of selection.warnings) tell(warning);
    const { others } = selection;
    const courses = new Map<string, Map<string, Content>>();
    const ofFrozen: string[] = [];
    for (const course of read) {
        const frozen = await readFrozen(course);
        await verifyFrozen(frozen);
        const images = frozen.projects.flatMap(({ catalogue }) => catalogue.images);
        ofFrozen.push(...packsOfFrozen(frozen.projects), ...images.map(packOfImage));
        const files = new Map<string, Content>(await served.files(course.about.id));
        for (const path of (await served.frozenParts(course.about.id)).keys())
            files.set(path, { file: join(course.folder, path) });
        courses.set(course.about.id, files);
    }
    let { own } = selection;
    // a large pack that --only selects needs no --pack
    const selected = only.length > 0 ? LARGE_PACKS.filter(pack => own.some(one => comesWith(pack, one))) : [];
    const beyondOwn = withNeeds([...further, ...selected, ...others.flatMap(packsOfLesson), ...ofFrozen]);
    for (const pack of LARGE_PACKS.filter(one => !beyondOwn.includes(one))) {
        const ids = own.filter(one => comesWith(pack, one) && !isPlayground(one.id)).map(({ id }) => id);
        if (ids.length > 0) tell(`These lessons are left out; --pack ${pack} adds them: ${ids.join(", ")}.`);
        own = own.filter(one => !comesWith(pack, one));
    }
    const leftOut = [...selection.leftOut, ...selection.own.filter(lesson => !own.includes(lesson))];
    const ofImages = [...own, ...others].flatMap(({ requires }) => requires.images.map(packOfImage));
    const forTutorials = beyondOwn.includes("kubernetes") ? [SAMPLES] : [];
    const packs = withNeeds([...own.flatMap(packsOfLesson), ...ofImages, ...beyondOwn, ...forTutorials]);
    const wholeCore = others.length > 0 || asked.includes(CORE) || packs.includes(PIP);
    return {
        packs,
        // apt is a quarter of a site, for the two packages of one lesson; what another course's students install is unknown
        debs: beyondOwn.includes(APT) ? undefined : [...own.flatMap(debsNamedBy), ...EVERYDAY_DEBS],
        withoutWheels: wholeCore ? undefined : largeWheelsBeside(packs),
        courses,
        withoutLessons: leftOut.map(({ id }) => id).filter(id => !isPlayground(id)),
        withoutCheckpoints: unusedCheckpoints({ own, leftOut }),
        config: selectionConfig({ own, others }),
        ownLessons: own
            .filter(({ cluster }) => !cluster || beyondOwn.includes(packWithCheckpoint(kindOf(cluster))))
            .map(({ id }) => id),
    };
}
