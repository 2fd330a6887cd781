import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { run } from "../../src/image/builder/stage-runner/program";
import { defineStage } from "../../src/image/builder/stage-runner/stage";
import { withBuilder } from "../../src/cli/build/builder";
import { unpackedDebianStage } from "../../src/image/builder/oci/unpacked-debian";
import { silentReporter } from "../../src/image/builder/stage-runner/reporter";

const ENGINE = [
    "docker.io",
    "docker-cli",
    "docker-buildx",
    "docker-compose",
    "containerd",
    "crun",
    "runc",
    "iptables",
    "e2fsprogs",
];

export const sandboxArchive = async () =>
    (await withBuilder((builder, building) => builder.ociImages({}, building)))[0]!;

export const quietWorkshop = () => ({ report: silentReporter, signal: new AbortController().signal });

/** A folder with these packages of Debian and their dependencies, unpacked. */
export function debianRoot(name: string, packages: readonly string[]) {
    const archive = unpackedDebianStage(quietWorkshop(), name, packages);
    return defineStage(quietWorkshop(), {
        name: `${name}-root`,
        code: [],
        inputs: [],
        needs: [archive],
        async run(context) {
            const root = join(context.out, "root");
            await mkdir(root);
            await run("tar", ["-xf", join(archive.folder, "root.tar"), "-C", root], context);
        },
    })
        .make()
        .then(folder => join(folder, "root"));
}

/** Debian's engine, for the host of the tests' sandboxes. */
export const engineRoot = () => debianRoot("sandbox-engine", ENGINE);
