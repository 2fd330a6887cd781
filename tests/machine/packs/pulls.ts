/** What a pull transfers. */
import { expect } from "vitest";
import { BundledImages } from "../image-contracts/bundled-image";
import type { TestGuest } from "../test-guest";

/** The digests of the image's layers that the guest has requested in the running test. */
export async function layersRequested({ asked }: TestGuest, ref: string): Promise<string[]> {
    const { layers } = await (await BundledImages.open()).read(ref);
    return layers.map(({ digest }) => digest).filter(digest => asked.some(line => line.includes(`/blobs/${digest}`)));
}

/** Pulls an image whose layers are preloaded: Docker's usual output, and no layer transferred. */
export async function pullPreloaded(guest: TestGuest, ref: string): Promise<void> {
    const { layers } = await (await BundledImages.open()).read(ref);
    const output = await guest.sh(`docker pull ${ref}`);
    expect(output.match(/: Already exists/g)).toHaveLength(layers.length);
    expect(output).not.toContain("Pull complete");
    expect(output).toContain(`Status: Downloaded newer image for ${ref}`);
    expect(await layersRequested(guest, ref)).toEqual([]);
    expect(guest.asked.filter(line => /^GET .*\/manifests\//.test(line))).toHaveLength(1); // the network panel reads it
    expect(await listedImages(guest)).toContain(ref);
}

export async function listedImages({ sh }: TestGuest): Promise<string[]> {
    return (await sh("docker images --format '{{.Repository}}:{{.Tag}}'")).split("\n").sort();
}
