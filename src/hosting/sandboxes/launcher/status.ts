/** What a launcher says of its sandbox, and whether a student may have that. */
import * as v from "valibot";
import { KERNEL_FEATURES, type KernelFeature, type SandboxOffer } from "../../../shared/domain/sandbox-offer";
import { DrydockError } from "../../../shared/errors";
import type { SandboxSpec } from "../drivers/driver";

/** As in the launcher's main.go. */
const VERSION = 1;

export const statusSchema = v.object({
    version: v.number(),
    spec: v.string(),
    memory: v.number(),
    /** What vm-images/sandbox/guest/probe found inside. It comes when the sandbox's engine responds. */
    report: v.nullable(
        v.object({
            /** The host's user id for the sandbox's root. */
            root: v.number(),
            /** Whether it can create device nodes. */
            devices: v.boolean(),
            /** Network interfaces beside loopback. */
            links: v.number(),
            image: v.string(),
            features: v.array(v.string()),
        }),
    ),
    claim: v.nullable(v.object({ owner: v.string(), guest: v.string(), since: v.number() })),
});

export type Status = v.InferOutput<typeof statusSchema>;

export const offerOf = ({ memory, report }: Status): SandboxOffer => ({
    memory,
    features: (Object.keys(KERNEL_FEATURES) as KernelFeature[]).filter(name => report?.features.includes(name)),
});

const notIsolated = (how: string): DrydockError =>
    new DrydockError(
        "sandboxes.not-isolated",
        `A sandbox is not isolated: ${how}.`,
        "Use the image that `npm run drydock -- image sandbox` builds, with its own entry point.",
    );

/** undefined also while there is no report. */
export function faultOf({ version, report, claim }: Status, spec: SandboxSpec): DrydockError | undefined {
    if (!report) return undefined;
    if (!spec.trusted && report.root === 0) return notIsolated("its root is the host's root");
    if (!spec.trusted && report.devices) return notIsolated("it can open the host's devices");
    if (report.links > 0) return notIsolated("it has a network interface");
    // an upgrade of the server leaves students the sandboxes that they have
    if (version === VERSION && (claim || report.image === spec.fingerprint)) return undefined;
    return new DrydockError(
        "sandboxes.other-image",
        `${spec.image} was not built from this server's version and VM image.`,
        "Run `npm run drydock -- image sandbox` again, and load or push what it builds.",
    );
}
