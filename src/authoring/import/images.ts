/** The container images that a source uses, and what the sandbox has of them. */
import { GUEST_ARCHITECTURES } from "../../shared/domain/platform";
import { canonicalImage, parseImage, repositoryOf } from "../../shared/domain/image-reference";
import { adviceOn, spelled } from "../../sandbox/internet/hub/image-families";
import { isRepositoryName } from "../../sandbox/internet/hub/names";
import { baseImages } from "../../course/format/requirements/base-images";
import { YamlFile } from "../../course/format/yaml/yaml-file";
import { imagesOfLine, imagesOfServices } from "../lint/image-names";
import { shelfOf, standInFor, type BundledImage } from "../lint/lint";
import type { ImportReport, Place } from "./report";

export interface ImageFound {
    ref: string;
    place: Place;
}

/** It would read as a Dockerfile's FROM. */
const PYTHON_IMPORT = /^[ \t]*from \S+ import\b.*/gm;

/** In commands, scripts, Dockerfiles and compose files alike. Those that the text itself builds are left out. */
export function imagesIn(texts: readonly { text: string; place: Place }[]): ImageFound[] {
    const found: ImageFound[] = [];
    const built = new Set<string>();
    for (const { text, place } of texts) {
        const joined = text.replace(/\\\n\s*/g, " ");
        const use = (ref: string) => {
            const at = text.split("\n").findIndex(line => line.includes(ref));
            found.push({ ref, place: { file: place.file, line: place.line + Math.max(0, at) } });
        };
        for (const line of joined.split("\n")) {
            if (!/\bdocker\b/.test(line)) continue;
            const { used, made } = imagesOfLine(line.replace(/[()`]/g, ";"));
            used.forEach(use);
            for (const ref of made) built.add(repositoryOf(ref));
        }
        for (const { ref } of baseImages(text.replace(PYTHON_IMPORT, ""))) use(ref);
        for (const ref of composeImages(text)) use(ref);
    }
    const seen = new Set<string>();
    return found.filter(({ ref }) => {
        if (!isImage(ref) || built.has(repositoryOf(ref)) || seen.has(ref)) return false;
        seen.add(ref);
        return true;
    });
}

/** The images of services; a service with `build:` names what it builds. In a heredoc the lines have to do. */
function composeImages(text: string): string[] {
    if (!/^\s*services:/m.test(text)) return [];
    const found = imagesOfServices(new YamlFile("", text));
    if (found.length > 0) return found.flatMap(({ ref, built }) => (built ? [] : [ref]));
    return [...text.matchAll(/^\s+image:\s*["']?([\w./:@-]+)["']?\s*$/gm)].map(([, ref]) => ref!);
}

function isImage(ref: string): boolean {
    if (/[$<>{}*?\s]/.test(ref) || ref.startsWith("-")) return false;
    const { repository, tag } = parseImage(ref);
    return isRepositoryName(repository) && (tag === undefined || /^[\w][\w.-]*$/.test(tag));
}

export interface Available {
    images: string[];
    standIns: boolean;
}

/** Those that the sandbox has or lets another stand in for; the others are reported, with the nearest. */
export function available(
    found: readonly ImageFound[],
    bundled: readonly BundledImage[],
    report: ImportReport,
): Available {
    const shelf = shelfOf(bundled);
    const images: string[] = [];
    let standIns = false;
    for (const { ref, place } of found) {
        const same = bundled.filter(image => canonicalImage(image.ref) === canonicalImage(ref));
        if (same.some(image => GUEST_ARCHITECTURES.includes(image.architecture))) {
            images.push(ref);
            continue;
        }
        // nothing stands in for an image that is here for another CPU
        const standIn = same.length > 0 ? undefined : standInFor(ref, shelf);
        if (standIn !== undefined) {
            images.push(ref);
            standIns = true;
            report.add(
                "import.no-image",
                place,
                `The sandbox has no image ${ref}. The nearest is ${standIn}, which answers for it in this lesson.`,
                `Nothing needs to be done, if ${standIn} does what the lesson shows; requires.standIns in lesson.md says so.`,
            );
            continue;
        }
        const { registry, repository, tag } = parseImage(ref);
        const { nearest, meant, because } = adviceOn(repository, tag ?? "latest", shelf);
        const near = registry === "docker.io" ? (meant?.image ?? nearest) : undefined;
        report.add(
            "import.no-image",
            place,
            `The sandbox has no image ${ref}${because === undefined ? "" : ` (${because})`}, and none can answer for it.`,
            near === undefined
                ? "Rewrite these commands for an image that is here (docs/reference/catalogue.md lists them), or add it: npm run drydock -- bundle add image."
                : `The nearest is ${spelled(near)}: rewrite these commands for it, or add the image: npm run drydock -- bundle add image ${ref}.`,
        );
    }
    return { images, standIns };
}
