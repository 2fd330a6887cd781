import { join } from "node:path";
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

/** Debian's engine, unpacked, for the host of the tests' sandboxes. */
export const engineRoot = async () =>
    join(await unpackedDebianStage(quietWorkshop(), "sandbox-engine", ENGINE).make(), "root");
