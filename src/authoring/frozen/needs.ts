/** What other commands need to know of a course's frozen projects. */
import { readFrozen, type CoursePlace } from "../../image/headless/frozen/folder";
import { packs, packsOfImages } from "../../image/builder/packs/list";
import { frozenImages, type FrozenProject } from "../../sandbox/internet/frozen/lock";
import type { BundledImage } from "../lint/lint";

/** The packs beyond the core from which the projects take something. */
export const packsOfFrozen = (projects: readonly FrozenProject[]): string[] =>
    projects.flatMap(({ catalogue: { images, indexes } }) => [
        ...packsOfImages(images),
        ...packs.filter(({ index }) => index !== undefined && indexes.includes(index)).map(({ name }) => name),
    ]);

/** The images that the course's lessons can count on. Rejects as `readFrozen` does. */
export async function withFrozenImages(bundled: readonly BundledImage[], course: CoursePlace): Promise<BundledImage[]> {
    const { projects } = await readFrozen(course);
    return [...bundled, ...frozenImages(projects).map(ref => ({ ref, architecture: "amd64" }))];
}
