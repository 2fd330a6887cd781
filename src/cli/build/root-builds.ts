/** The few stages that run the guest's programs on the host need x86-64 Linux, root and some Debian packages. */
import { DrydockError } from "../../shared/errors";
import { asRoot } from "../../shared/node/as-root";
import { hostName, whyNoBuild } from "../../shared/node/build-host.mjs";
import { installWhileServing } from "../../shared/node/debian-packages";
import { packsNeedingRoot } from "../../image/builder/pipeline";
import { rootBuildPackages } from "../../image/builder/stage-runner/host-packages";
import type { Reporter } from "../../image/builder/stage-runner/reporter";

export const isRoot = (): boolean => process.getuid?.() === 0;

/** What such a stage lacks here, as the object of "needs". undefined: it runs without sudo and without an install. */
export function rootBuildNeeds(): string | undefined {
    if (whyNoBuild()) return "x86-64 Linux and root";
    const missing = rootBuildPackages();
    const needs = [
        ...(isRoot() ? [] : ["root (sudo)"]),
        ...(missing.length > 0 ? [`the Debian package${missing.length > 1 ? "s" : ""} ${missing.join(", ")}`] : []),
    ];
    return needs.length > 0 ? needs.join(" and ") : undefined;
}

/** The unbuilt packs that nothing builds unasked, because that would take sudo or an install, or cannot work here. */
export const packsOnRequest = async (): Promise<string[]> => (rootBuildNeeds() === undefined ? [] : packsNeedingRoot());

/**
 * Installs the missing packages. `subject` begins a sentence: "Building the pack golang". Rejects with "image.needs-linux",
 * "image.needs-root" or as `installWhileServing` does. The page shows only an error's message, so that names the need.
 */
export async function prepareRootBuild(
    subject: string,
    { report, unasked }: { report: Reporter; unasked?: boolean },
): Promise<void> {
    const needs = rootBuildNeeds();
    if (needs === undefined) return;
    const sentence = `${subject} needs ${needs}.`;
    const why = whyNoBuild();
    if (why) throw new DrydockError(why.code, sentence, `This is ${hostName()}. ${why.advice}`);
    if (unasked)
        throw new DrydockError("image.needs-root", sentence, "To allow that, run: npm run drydock -- image build core");
    asRoot([], subject); // without sudo it throws, and nothing is installed in vain
    report.note(isRoot() ? sentence : `${sentence} sudo may ask for a password in the terminal.`);
    const missing = rootBuildPackages();
    if (missing.length > 0) await installWhileServing(missing);
}
