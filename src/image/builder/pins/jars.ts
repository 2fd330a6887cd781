/** Java libraries: fetched by the host's Maven, pinned by their hashes. */
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, sep } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { findProgram, installCommand } from "../../../shared/node/build-host.mjs";
import { sha256 } from "../formats/deb-repository";
import { run, type RunOptions } from "../stage-runner/program";
import type { JarPins, JarWishes } from "./pinned";

const PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1";

const EVERYTHING = ["*:*"];

const PARTS = ["groupId", "artifactId", "version", "classifier"];

const elementsOf = (coordinates: string): string =>
    coordinates
        .split(":")
        .map((part, index) => `<${PARTS[index]}>${part}</${PARTS[index]}>`)
        .join("");

function pomOf({ artifacts, without }: JarWishes): string {
    const exclusions = without.map(one => `<exclusion>${elementsOf(one)}</exclusion>`).join("");
    const dependencies = artifacts.map(
        one => `<dependency>${elementsOf(one)}<exclusions>${exclusions}</exclusions></dependency>`,
    );
    return `<project><modelVersion>4.0.0</modelVersion>${elementsOf("drydock:jars:1")}<dependencies>${dependencies.join("")}</dependencies></project>`;
}

/** Hands each downloaded file to `take`, with its coordinates. */
async function download(
    wishes: JarWishes,
    context: RunOptions,
    take: (coordinates: string, file: string) => Promise<unknown>,
): Promise<void> {
    if (!findProgram("mvn"))
        throw new DrydockError(
            "image.tools-missing",
            "The images of Kafka, Cassandra, HDFS and Spark need Maven, which this computer does not have.",
            `Install it: ${installCommand(["maven"]) ?? "the package maven"}`,
        );
    const work = await mkdtemp(join(tmpdir(), "drydock-jars-"));
    try {
        await writeFile(join(work, "pom.xml"), pomOf(wishes));
        const options = [
            `-Dmaven.repo.local=${join(work, "repository")}`,
            "-DincludeScope=runtime",
            "-Dmdep.useRepositoryLayout",
        ];
        await run("mvn", ["--batch-mode", "--quiet", ...options, `${PLUGIN}:copy-dependencies`], {
            ...context,
            cwd: work,
        });
        const folder = join(work, "target/dependency");
        const paths = await readdir(folder, { recursive: true });
        for (const path of paths.filter(path => path.endsWith(".jar")).sort()) {
            const parts = path.split(sep);
            const release = parts.slice(-3, -1);
            const classifier = basename(path, ".jar").slice(release.join("-").length + 1);
            const coordinates = [parts.slice(0, -3).join("."), ...release, classifier].filter(Boolean);
            await take(coordinates.join(":"), join(folder, path));
        }
    } finally {
        await rm(work, { recursive: true, force: true });
    }
}

/** These artifacts and all that they need at run time. */
export async function resolveJars(wishes: JarWishes, context: RunOptions): Promise<JarPins> {
    const pins: JarPins = {};
    await download(wishes, context, async (name, file) => (pins[name] = sha256(await readFile(file))));
    return pins;
}

/** Rejects with "image.jar-damaged". */
export const fetchJars = (pins: JarPins, folder: string, context: RunOptions): Promise<void> =>
    download({ artifacts: Object.keys(pins), without: EVERYTHING }, context, async (name, file) => {
        if (sha256(await readFile(file)) !== pins[name])
            throw new DrydockError(
                "image.jar-damaged",
                `${name} does not have its pinned hash.`,
                "Build again. If that fails too, check what Maven's repository serves.",
            );
        await cp(file, join(folder, basename(file)));
    });

export const fetchJarSource = (coordinates: string, folder: string, context: RunOptions): Promise<void> =>
    download({ artifacts: [`${coordinates}:sources`], without: EVERYTHING }, context, (_name, file) =>
        cp(file, join(folder, basename(file))),
    );
