/** Kubernetes' programs, compiled from the modules that vm-images/hub/kubernetes/source/go.sum pins. */
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { root } from "../../../shared/node/project";
import { buildFlags, GO_TESTS, runGo } from "../stage-runner/go";
import { defineStage, hashPath, type Stage, type Workshop } from "../stage-runner/stage";
import { KUBERNETES_VERSION } from "./container-images";

const SOURCE = join(root, "vm-images/hub/kubernetes/source");
const EDITS = join(root, "vm-images/hub/kubernetes/edits.json");

/** A change to upstream's source, where no setting reaches. */
export interface SourceEdit {
    /** Below vendor/. */
    file: string;
    from: string;
    to: string;
    reason: string;
}

/** Throws "image.edit-misplaced" unless `from` occurs exactly once. */
export function applyEdit(text: string, { file, from, to }: SourceEdit): string {
    const parts = text.split(from);
    if (parts.length === 2) return parts.join(to);
    throw new DrydockError(
        "image.edit-misplaced",
        `${file} contains "${from}" ${parts.length - 1} times, not once.`,
        "Adapt vm-images/hub/kubernetes/edits.json to this version of Kubernetes.",
    );
}

const PLUGINS = ["main/bridge", "main/loopback", "ipam/host-local", "meta/portmap"].map(
    name => `github.com/containernetworking/plugins/plugins/${name}`,
);

const HELM = "helm.sh/helm/v3";

/** What upstream's release builds tell the linker. */
function versionVariables(goMod: string): Record<string, string> {
    const [major, minor] = KUBERNETES_VERSION.split(".") as [string, string];
    return {
        "k8s.io/component-base/version.gitVersion": `v${KUBERNETES_VERSION}`,
        "k8s.io/component-base/version.gitMajor": major,
        "k8s.io/component-base/version.gitMinor": minor,
        [`${HELM}/internal/version.version`]: new RegExp(`${HELM} (\\S+)`).exec(goMod)![1]!,
        [`${HELM}/pkg/chartutil.k8sVersionMinor`]: minor,
        [`${HELM}/pkg/lint/rules.k8sVersionMinor`]: minor,
    };
}

/** A stage of its own, so that a change to the image's scripts compiles nothing. Output: kube/, kubectl, cni/. */
export async function kubernetesProgramsStage(workshop: Workshop): Promise<Stage> {
    return defineStage(workshop, {
        name: "kubernetes-programs",
        code: [import.meta.filename],
        inputs: [await hashPath(SOURCE, GO_TESTS), await hashPath(EDITS), KUBERNETES_VERSION],
        needs: [],
        async run(context) {
            const { out, progress } = context;
            const work = join(out, "work");
            await cp(SOURCE, work, { recursive: true });
            progress("downloading modules");
            await runGo(work, ["mod", "vendor"], context);
            for (const edit of JSON.parse(await readFile(EDITS, "utf8")) as SourceEdit[]) {
                const file = join(work, "vendor", edit.file);
                await writeFile(file, applyEdit(await readFile(file, "utf8"), edit));
            }
            const flags = [
                ...buildFlags(versionVariables(await readFile(join(work, "go.mod"), "utf8"))),
                "-mod=vendor",
                "-tags=notest,grpcnotrace",
            ];
            for (const [name, packages] of [
                ["cni/", PLUGINS],
                ["kubectl", ["./kubectl"]],
                ["kube/servers", ["."]],
                ["kube/helm", [`${HELM}/cmd/helm`]],
            ] as const) {
                progress(`compiling ${name}`);
                await runGo(work, ["build", ...flags, "-o", join(out, name), ...packages], context);
            }
            await rm(work, { recursive: true });
        },
    });
}
