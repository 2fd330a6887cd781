/** The sandboxes of `serve` and `class`. */
import { randomBytes } from "node:crypto";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { lessonsOf } from "../authoring/lesson-packs";
import { readCourses } from "../authoring/course-folder";
import { courseOf, inCourse, PLAYGROUND, usesFrozenOf } from "../course/format/lesson-address";
import type { Relays } from "../hosting/relay/relays";
import type { SandboxService } from "../hosting/sandboxes/service";
import type { ServedPacks } from "../hosting/server/pack-routes";
import { readFrozen } from "../image/headless/frozen/folder";
import { currentImage, type BuiltImage } from "../image/store/current-image";
import type { Mirror } from "../sandbox/internet/mirror/mirror";
import { notBuilt, type UnbuiltPack } from "../sandbox/internet/packs/unbuilt";
import { delay } from "../shared/async/abort";
import { KERNEL_FEATURES } from "../shared/domain/sandbox-offer";
import { cacheFolder } from "../shared/node/cache";
import { usage } from "../shared/node/usage";
import { inEnglish } from "../shared/i18n/translate";
import type { SandboxSettings } from "./sandboxes";

interface Served {
    /** The folders of the courses beside Drydock's own. */
    courses: string[];
    mirror: Mirror | undefined;
    relays?: Relays | undefined;
    packs: ServedPacks | undefined;
}

/** Prints what the sandboxes can do on standard error. Rejects with "sandboxes.*" unless one starts and is isolated. */
export async function openSandboxes(
    settings: SandboxSettings | undefined,
    { courses, mirror, relays, packs }: Served,
): Promise<SandboxService | undefined> {
    if (!settings) return undefined;
    const { openService } = await import("../hosting/sandboxes/open");
    const read = courses.length > 0 ? await readCourses(courses) : [];
    const projects = read.flatMap(course =>
        lessonsOf(course).flatMap(({ id, project }) => (project ? inCourse(course.about.id, id) : [])),
    );
    const frozen = await Promise.all(
        read.map(async course => ({
            id: course.about.id,
            ...(await readFrozen(course)),
        })),
    );
    const isOwnWork = (lesson: string): boolean => lesson === PLAYGROUND || projects.includes(lesson);
    const served = [undefined, ...read.map(({ about }) => about.id)];
    console.error("Checking a sandbox ...");
    const service = await openService(
        settings,
        {
            mirror,
            relay: relays && {
                client: () => relays.client(),
                isOwnWork,
                isImported: lesson => !served.includes(courseOf(lesson)),
            },
            prefersMirror: isOwnWork,
            frozenFor: async lesson => frozen.filter(({ id }) => usesFrozenOf(lesson, id)),
            buildPack: packs && (pack => awaitPack(packs, pack)),
        },
        text => console.error(text),
    );
    console.error(
        settings.spec.trusted
            ? "--trusted-students: EVERY STUDENT IS ROOT ON THE SANDBOXES' HOST."
            : `Up to ${settings.max} sandboxes, each in a user namespace and without a network.`,
    );
    for (const [name, words] of Object.entries(KERNEL_FEATURES))
        if (!service.offer.features.some(one => one === name))
            console.error(`  They cannot use ${inEnglish(words)}. Lessons that need it open in the tab.`);
    return service;
}

/** Through the server's own queue, as a page's request. */
async function awaitPack(packs: ServedPacks, pack: UnbuiltPack): Promise<BuiltImage> {
    await packs.want(pack.name);
    for (; ; await delay(1_000)) {
        const state = (await packs.status(pack.name))?.state;
        if (state === "built") return currentImage();
        if (state !== "queued" && state !== "building") throw notBuilt(pack);
    }
}

/** The same after a restart, so that pages reattach. Throws "cli.usage". */
export async function linkSecret(): Promise<string> {
    const file = join(cacheFolder(), "sandbox-secret");
    let secret = process.env.DRYDOCK_SANDBOX_SECRET;
    if (secret === undefined) {
        await mkdir(cacheFolder(), { recursive: true });
        await writeFile(file, randomBytes(16).toString("hex"), { flag: "wx", mode: 0o600 }).catch(
            (thrown: NodeJS.ErrnoException) => {
                if (thrown.code !== "EEXIST") throw thrown;
            },
        );
        secret = (await readFile(file, "utf8")).trim();
    }
    if (/^[\w-]{16,128}$/.test(secret)) return secret;
    throw usage("serve", `the secret in DRYDOCK_SANDBOX_SECRET or ${file} must have 16 to 128 letters, digits, - or _`);
}
