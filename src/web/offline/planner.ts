/** Works out which of the files in site.json each lesson needs. */
import { bestLanguage } from "../../shared/i18n/best-language";
import { languageOfPath } from "../../course/format/translation/paths";
import { decodeText, type Bytes } from "../../shared/bytes/bytes";
import { CLUSTER_KINDS } from "../../shared/domain/cluster-kinds";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { FROZEN_LOCK, frozenPartPath } from "../../shared/domain/frozen-paths";
import { parseImage } from "../../shared/domain/image-reference";
import { inParallel } from "../../shared/async/parallel";
import { parseLock, partsOf, type FrozenProject } from "../../sandbox/internet/frozen/lock";
import { parseCatalogue, type Catalogue } from "../../sandbox/internet/hub/catalogue";
import { adviceOn } from "../../sandbox/internet/hub/image-families";
import { parseManifest as parseImageManifest } from "../../sandbox/internet/hub/manifest";
import { UNBUILT_PATH } from "../../sandbox/internet/packs/unbuilt";
import { lessonPath, picturePath, courseOf, isPlayground, usesFrozenOf } from "../../course/format/lesson-address";
import type { SiteFile } from "../../hosting/site/site-file";
import { chunkPath, ChunkTable } from "../../machine/image/chunk-table";
import { basesOf, forClusters, onBase } from "../../machine/image/bare-base";
import { baseIdOf, basePath } from "../../machine/image/base";
import { clusterBase, DISK_INDEX } from "../../machine/image/cluster-base";
import type { ImageManifest } from "../../machine/image/image";
import { parseManifest } from "../../machine/image/manifest";
import { badFile } from "./errors";
import { CONFIG_FILE, isAsset, isPageFile, isStudioAsset, languageOfAsset, NOTICES_FILE, PAGE_FILE } from "./paths";
import { baseGroup, PAGE_GROUP, type Plan, type PlannedFile } from "./plan";
import type { SiteFiles } from "./site-files";

export interface LessonNeeds {
    /** Within the page. */
    id: string;
    /** As the lesson names them: "redis:8". */
    images: readonly string[];
    /** Package indexes besides pip's, by their folders. */
    indexes: readonly string[];
    /** The name of its prebuilt checkpoint, without the hash. */
    prebuilt?: string | undefined;
    /** Those that its checkpoints name. */
    bases: readonly string[];
}

/** Small, and what a student may try in any lesson: `FROM alpine`, a `# syntax` line. */
const GENERAL_REPOSITORIES = ["library/alpine-like", "docker/dockerfile"];

const IMAGE_FILE = "vm/image.json";
const VM_GROUP = "vm";
const PREBUILT = /^vm\/prepared\/(.+)-[0-9a-f]+\.(point$|parts\/)/;

export const manifestPath = (base: string): string => `vm/${basePath(base)}`;

export class Planner {
    readonly #groups: Record<string, PlannedFile[]> = {};
    /** By course. */
    readonly #projects = new Map<string, FrozenProject[]>();

    private constructor(
        private readonly files: SiteFiles,
        private readonly list: SiteFile,
        private readonly config: PlannedFile,
        private readonly languages: readonly string[],
        private readonly signal: AbortSignal,
    ) {}

    /** `bases`: those of all lessons that will be planned. Rejects as `SiteFiles.list` does. */
    static async open(
        files: SiteFiles,
        bases: readonly string[],
        languages: readonly string[],
        signal: AbortSignal,
    ): Promise<Planner> {
        const list = await files.list(bases, signal);
        // not from the list: a server writes it for each host name
        return new Planner(files, list, await files.describe(CONFIG_FILE, signal), languages, signal);
    }

    /** Of the site's version. */
    get id(): string {
        return `${this.list.id} ${this.config.sha256}`;
    }

    async plan(lessons: readonly LessonNeeds[]): Promise<Plan> {
        const page = this.#matching(path => isPageFile(path) && path !== CONFIG_FILE && path !== NOTICES_FILE);
        this.#groups[PAGE_GROUP] = [...page, this.config, ...(await this.#notices())];
        const entry = /<script[^>]*\ssrc="[^"]*?(assets\/[^"]+)"/.exec(decodeText(await this.#read(PAGE_FILE)))?.[1];
        if (entry === undefined)
            throw badFile(msg("The download stopped, because {path} is not Drydock's page.", { path: PAGE_FILE }));
        const shellBytes = this.#matching(path => isAsset(path) && !isStudioAsset(path)).reduce(
            (sum, { bytes }) => sum + bytes,
            0,
        );
        const plan: Plan = { id: this.id, entry, shellBytes, groups: this.#groups, lessons: {}, asked: [] };
        if (lessons.length === 0) return plan;

        const image = parseManifest(decodeText(await this.#read(IMAGE_FILE)));
        const catalogue = parseCatalogue(decodeText(await this.#read(`vm/${image.internet.hub.path}`)));
        // the list of the pack pip comes only with its files, or pip would choose versions that it cannot get
        const listed = Object.values(image.internet).filter(one => one !== image.internet.pip);
        const lists = [IMAGE_FILE, `vm/${UNBUILT_PATH}`, ...listed.map(one => `vm/${one.path}`)];
        this.#groups[VM_GROUP] = this.#matching(path => lists.includes(path));
        plan.base = await this.#base(image, IMAGE_FILE);
        if (image.bareBase) plan.bareBase = baseGroup(baseIdOf(image.bareBase));
        const current = [...basesOf(image).map(baseIdOf), image.id];
        const clusterBases = new Set<string>();
        const preloaded = image.preloaded.map(({ ref }) => ref);
        for (const { id, images, indexes, prebuilt, bases } of lessons) {
            const frozen = await this.#frozen(id);
            // `indexes` has pip where one of Drydock's own lessons needs it; what others install is unknown
            const python = image.internet.pip && (isPlayground(id) || courseOf(id)) ? ["python", "pip"] : ["python"];
            const groups = [
                VM_GROUP,
                plan.base,
                this.#lesson(id),
                ...(prebuilt === undefined ? [] : [this.#prebuilt(prebuilt)]),
                ...[...new Set([...python, ...indexes, ...frozen.indexes])].map(one => this.#index(one)),
                ...frozen.groups,
            ];
            for (const repository of repositoriesFor([...preloaded, ...images, ...frozen.images], catalogue))
                groups.push(await this.#repository(repository));
            const isCluster = CLUSTER_KINDS.some(kind => prebuilt === `cluster-${kind}`);
            const own = isCluster ? await this.#clusterBases(prebuilt!, image) : [];
            for (const base of own) clusterBases.add(base);
            for (const base of isCluster ? [baseIdOf(forClusters(image)), ...own, ...bases] : bases)
                groups.push(...(await this.#baseNamed(base, image)));
            plan.lessons[id] = [...new Set(groups)];
        }
        return { ...plan, asked: [...current, ...clusterBases], clusterBases: [...clusterBases].map(baseGroup) };
    }

    /** Ids of the bases that the prebuilt checkpoints with this name have of their own. */
    #clusterBases(stem: string, image: ImageManifest): Promise<string[]> {
        const indexes = this.#groups[this.#prebuilt(stem)]!.filter(({ path }) => path.endsWith(`/${DISK_INDEX}`));
        return Promise.all(indexes.map(async ({ path }) => clusterBase(image, decodeText(await this.#read(path))).id));
    }

    /** Its group; none if the site no longer has it. */
    async #baseNamed(id: string, image: ImageManifest): Promise<string[]> {
        const source = onBase(image, id) ? IMAGE_FILE : manifestPath(id);
        if (this.#file(source).length === 0) return [];
        const served = source === IMAGE_FILE ? image : parseManifest(decodeText(await this.#read(source)));
        const manifest = onBase(served, id);
        return manifest ? [await this.#base(manifest, source, manifest === served)] : [];
    }

    /** A server writes them on request, so the list cannot describe them. */
    async #notices(): Promise<PlannedFile[]> {
        try {
            return [await this.files.describe(NOTICES_FILE, this.signal)];
        } catch (thrown) {
            if (thrown instanceof DrydockError && thrown.code === "offline.bad-file") return [];
            throw thrown;
        }
    }

    #lesson(id: string): string {
        const pictures = picturePath(id, "");
        this.#groups[`lesson ${id}`] = this.#matching(path => path === lessonPath(id) || path.startsWith(pictures));
        return `lesson ${id}`;
    }

    /** The frozen projects that answer in a lesson, and what they take from the catalogue. */
    async #frozen(lesson: string): Promise<{ groups: string[]; images: string[]; indexes: string[] }> {
        const groups: string[] = [];
        const taken: FrozenProject["catalogue"][] = [];
        for (const course of this.list.courses.filter(one => usesFrozenOf(lesson, one))) {
            const lock = `courses/${course}/${FROZEN_LOCK}`;
            if (!this.list.files[lock]) continue;
            const projects = this.#projects.get(course) ?? parseLock(decodeText(await this.#read(lock)), lock);
            this.#projects.set(course, projects);
            const group = `frozen ${course}`;
            this.#groups[group] ??= [
                ...this.#file(lock),
                ...partsOf(projects).flatMap(({ sha256 }) => this.#file(`courses/${course}/${frozenPartPath(sha256)}`)),
            ];
            groups.push(group);
            taken.push(...projects.map(({ catalogue }) => catalogue));
        }
        return { groups, images: taken.flatMap(one => one.images), indexes: taken.flatMap(one => one.indexes) };
    }

    /** A group of its own: a cluster's checkpoint is large, and several lessons share it. */
    #prebuilt(stem: string): string {
        const group = `checkpoint ${stem}`;
        this.#groups[group] ??= this.#matching(path => PREBUILT.exec(path)?.[1] === stem);
        return group;
    }

    #index(name: string): string {
        this.#groups[`index ${name}`] ??= this.#matching(path => path.startsWith(`vm/internet/${name}/`));
        return `index ${name}`;
    }

    /** All of its tags. */
    async #repository({ name, manifests }: Catalogue["repositories"][number]): Promise<string> {
        const group = `image ${name}`;
        if (this.#groups[group]) return group;
        const pathOf = (digest: string): string => `vm/internet/hub/blobs/${digest.replace(":", "/")}`;
        const digests = await inParallel(4, Object.entries(manifests), async ([digest, type]) => [
            digest,
            ...parseImageManifest(await this.#read(pathOf(digest)), type).blobs,
        ]);
        this.#groups[group] = [...new Set(digests.flat())].flatMap(digest => this.#file(pathOf(digest)));
        return group;
    }

    /** With the whole disk: root in the guest can read every block. `source`: where the site has this manifest. */
    async #base(manifest: ImageManifest, source: string, isMain = true): Promise<string> {
        const { disk } = manifest;
        const group = baseGroup(baseIdOf(manifest));
        // the manifest under each name by which a checkpoint asks for it, once this base is an earlier one
        const names = [baseIdOf(manifest), ...(isMain ? [manifest.id] : [])].map(manifestPath);
        const manifests = this.#file(source).flatMap(file => [file, ...names.map(path => ({ ...file, path }))]);
        if (!this.#groups[group]) {
            const table = new ChunkTable(await this.#read(`vm/${disk.table.path}`), disk.chunkBytes);
            const hashes = new Set(Array.from({ length: table.length }, (_, chunk) => table.hash(chunk)));
            const paths = [
                ...pathsIn({ ...manifest, internet: undefined, bareBase: undefined }),
                ...[...hashes].flatMap(hash => (hash === undefined ? [] : chunkPath(hash))),
            ];
            this.#groups[group] = paths.flatMap(path => this.#file(`vm/${path}`));
        }
        const known = this.#groups[group];
        known.push(...manifests.filter(({ path }) => path !== IMAGE_FILE && !known.some(file => file.path === path)));
        return group;
    }

    /** The file and its parts; nothing if the site does not have it. */
    #file(path: string): PlannedFile[] {
        const listed = this.list.files[path] ?? this.list.earlier[path];
        if (!listed) return [];
        const { bytes, sha256, parts } = listed;
        return [
            { path, bytes, sha256, ...(parts && { split: true }) },
            ...(parts ?? []).flatMap(one => this.#file(one)),
        ];
    }

    #matching(test: (path: string) => boolean): PlannedFile[] {
        return Object.keys(this.list.files)
            .filter(path => test(path) && this.#isRead(languageOfPath(path) ?? languageOfAsset(path)))
            .flatMap(path => this.#file(path));
    }

    /** A course in another language may have an English translation, which needs no choice. */
    #isRead(language: string | undefined): boolean {
        return language === undefined || bestLanguage(["en", ...this.languages], [language]) !== undefined;
    }

    async #read(path: string): Promise<Bytes> {
        const [file] = this.#file(path);
        if (!file)
            throw badFile(msg("The download stopped, because {path} is not in the site's list of files.", { path }));
        return (await this.files.verified(file, this.signal)).content;
    }
}

/** Of every file that a part of a manifest names. */
const pathsIn = (value: unknown): string[] =>
    typeof value === "object" && value !== null
        ? Object.entries(value).flatMap(([key, one]) => (key === "path" ? [String(one)] : pathsIn(one)))
        : [];

/** Those that hold these images, or the images that stand in for them. */
function repositoriesFor(refs: readonly string[], { repositories }: Catalogue): Catalogue["repositories"] {
    const shelf = new Map(repositories.map(({ name, tags }) => [name, Object.keys(tags)]));
    const names = refs.flatMap(ref => {
        const { repository, tag = "latest" } = parseImage(ref);
        const isHere = shelf.get(repository)?.includes(tag);
        return isHere ? repository : [repository, adviceOn(repository, tag, shelf).standIn?.name];
    });
    return repositories.filter(({ name }) => names.includes(name) || GENERAL_REPOSITORIES.includes(name));
}
