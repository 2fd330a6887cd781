/** Tells an author what was frozen. */
import { FROZEN_FOLDER, FROZEN_LOCK } from "../../shared/domain/frozen-paths";
import { frozenImages, partsOf, sizeOf, type FrozenProject } from "../../sandbox/internet/frozen/lock";
import { inUnits } from "../../course/format/read/limits";
import type { Frozen } from "./freeze";

/** For each kind of the mirror, the name and version in the path of a package's main file. */
const PACKAGES: Record<string, RegExp> = {
    npm: /^npm\/(.+)\/([^/]+)\.tgz$/,
    pypi: /^pypi\/([^/]+)\/[^/]+?-(\d[^-]*?)(?:-.+\.whl|\.tar\.gz|\.zip)$/,
    go: /^go\/(.+)\/@v\/(.+)\.zip$/,
    maven: /^maven\/.+\/([^/]+)\/([^/]+)\/[^/]+\.jar$/,
    debian: /^debian\/.+\/([^/_]+)_([^/_]+)_\w+\.deb$/,
};

const EXPIRING_LISTS =
    "Warning: Debian's lists of updates expire, and apt then refuses them. Use `apt-get -o Acquire::Check-Valid-Until=false update` in the Dockerfile.";

export const bytesOfProjects = (projects: readonly Pick<FrozenProject, "files">[]): number => sizeOf(partsOf(projects));

/** By the mirror's kinds. */
export function contentsOf(project: FrozenProject): { kind: string; bytes: number; names: string[] }[] {
    const entries = Object.entries(project.files);
    return [...new Set(entries.map(([path]) => path.split("/", 1)[0]!))].map(kind => {
        const own = entries.filter(([path]) => path.startsWith(`${kind}/`));
        const packages = own.flatMap(([path]) => PACKAGES[kind]?.exec(path)?.slice(1).join("@") ?? []);
        const names = kind === "images" ? frozenImages([project]) : [...new Set(packages)];
        return { kind, bytes: bytesOfProjects([{ files: Object.fromEntries(own) }]), names };
    });
}

/** `shown`: the course's folder. */
export function describeFrozen({ project, others, replaced, buildSeconds, standIns }: Frozen, shown: string): string {
    const { images, indexes } = project.catalogue;
    const taken = [...images, ...indexes.map(index => `packages of ${index}.lab`)];
    const standing = [...standIns].filter(([asked]) => !asked.startsWith("docker/dockerfile"));
    const outdated = others.filter(other => hasOtherDebian(other, project)).map(({ name }) => name);
    const expires = Object.keys(project.files).some(path => /-(updates|security|backports)\/InRelease$/.test(path));
    return [
        `${replaced ? "Updated" : "Froze"} ${project.name}: ${inUnits(bytesOfProjects([project]))}. The build took ${buildSeconds.toFixed(1)} s.`,
        ...contentsOf(project).map(
            ({ kind, bytes, names }) => `  ${kind.padEnd(6)} ${inUnits(bytes).padStart(9)}  ${names.join(", ")}`,
        ),
        ...(taken.length > 0 ? [`From the catalogue: ${taken.join(", ")}.`] : []),
        ...standing.map(
            ([asked, answered]) => `${answered} stood in for ${asked}, so its lessons need "standIns: true".`,
        ),
        ...outdated.map(name => `Freeze ${name} again: Debian's list of packages has changed, and a course has one.`),
        ...(expires ? [EXPIRING_LISTS] : []),
        `${shown} now has ${inUnits(bytesOfProjects([project, ...others]))} of frozen files. Keep ${FROZEN_LOCK} and ${FROZEN_FOLDER}/ with the course.`,
    ].join("\n");
}

/** Debian signs its list, so two of them cannot be joined. */
const hasOtherDebian = (other: FrozenProject, { files }: FrozenProject): boolean =>
    Object.entries(other.files).some(
        ([path, [part]]) => path.endsWith("/InRelease") && path in files && files[path]![0]?.sha256 !== part?.sha256,
    );
