import { join } from "node:path";
import { withBuilder } from "../../src/cli/build/builder";
import { planOciImages } from "../../src/cli/build/oci-images";
import { silentReporter } from "../../src/image/builder/stage-runner/reporter";

export const sandboxArchive = async () =>
    (await withBuilder((builder, building) => builder.ociImages({}, building)))[0]!;

export const quietWorkshop = () => ({ report: silentReporter, signal: new AbortController().signal });

/** Debian's 64-bit engine, unpacked. The sandbox's image is made from it, and so is the tests' host. */
export async function engineRoot() {
    const [sandbox] = await planOciImages(quietWorkshop(), {});
    return join(await sandbox!.stage.needs[0]!.make(), "root");
}
