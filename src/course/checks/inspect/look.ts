/** Questions to the guest that several kinds share; each is asked once in an attempt. */
import type { FileEntry } from "../../../machine/agent/agent";
import type {
    ContainerDetails,
    ContainerSummary,
    ImageDetails,
    ImageSummary,
    NetworkDetails,
    VolumeDetails,
} from "../../../machine/docker/docker";
import { missingText } from "../../../shared/domain/missing-image";
import type { Translatable } from "../../../shared/i18n/message";
import type { CheckContext, CommandRecord } from "../check";
import { lastLines } from "../outcome";
import { inspectOnceStarted } from "./just-started";

export const workspaceEntries = (context: CheckContext): Promise<FileEntry[]> =>
    context.memo("workspace", () => context.workspace.list("", { recursive: true, signal: context.signal }));

export const allContainers = (context: CheckContext): Promise<ContainerSummary[]> =>
    context.memo("containers", () => context.docker.containers.list({ all: true, signal: context.signal }));

/** A container that has only just started is given time to fail. */
export const containerDetails = (context: CheckContext, id: string): Promise<ContainerDetails | undefined> =>
    context.memo(`container ${id}`, () => inspectOnceStarted(context, id));

export const allImages = (context: CheckContext): Promise<ImageSummary[]> =>
    context.memo("images", () => context.docker.images.list(context.signal));

export const imageDetails = (context: CheckContext, ref: string): Promise<ImageDetails | undefined> =>
    context.memo(`image ${ref}`, () => context.docker.images.inspect(ref, context.signal));

/** The instructions that an image was made by, the newest first. */
export const historyOf = async (context: CheckContext, ref: string): Promise<string[]> =>
    (await context.docker.images.history(ref, context.signal)).map(entry => entry.createdBy);

export const allNetworks = (context: CheckContext): Promise<NetworkDetails[]> =>
    context.memo("networks", () => context.docker.networks.list(context.signal));

export const allVolumes = (context: CheckContext): Promise<VolumeDetails[]> =>
    context.memo("volumes", () => context.docker.volumes.list(context.signal));

/** The last lines that a container printed; "" if there are none or the log cannot be read. */
export async function logOf(context: CheckContext, id: string): Promise<string> {
    try {
        return lastLines(await context.docker.containers.logs(id, { tail: 20, signal: context.signal }));
    } catch {
        context.signal.throwIfAborted();
        return "";
    }
}

/** The container that publishes this port of the machine now. */
export async function holderOf(context: CheckContext, port: number): Promise<ContainerSummary | undefined> {
    return (await allContainers(context)).find(one =>
        one.ports.some(binding => binding.hostPort === port && binding.protocol === "tcp"),
    );
}

/** The student's last command that matches, with its status. */
export const lastCommand = (context: CheckContext, pattern: RegExp): CommandRecord | undefined =>
    context.commands.findLast(record => pattern.test(record.command));

/** Why the student's last command that matches failed, if it was for an image that is not in the sandbox: the hub's own words. */
export function missedBy(context: CheckContext, { at, code, terminal }: CommandRecord): Translatable | undefined {
    if (code === 0) return undefined;
    const before = context.commands.findLast(record => record.terminal === terminal && record.at < at);
    const missed = context.missedImages.findLast(image => image.at <= at && image.at > (before?.at ?? -Infinity));
    return missed && missingText(missed);
}

/** "web", or a short id if the container has no name. */
export const callOf = (container: { names: string[]; id: string }): string =>
    container.names[0] ?? container.id.slice(0, 12);
