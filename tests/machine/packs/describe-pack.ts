/** The tests that every pack of container images gets: its files, its preloaded layers, and a smoke test in the VM. */
import { beforeAll, describe, expect, test } from "vitest";
import { packNamed } from "../../../src/image/builder/packs/list";
import { BundledImages } from "../image-contracts/bundled-image";
import { once } from "../image-contracts/contracts";
import { useGuest } from "../test-guest";
import { describeFiles } from "./describe-files";
import { pullPreloaded } from "./pulls";

/** One short use of an image, which proves that it works on the emulated CPU. */
export interface SmokeTest {
    /** Lines of bash. */
    run: string;
    prints: RegExp;
}

/** Compressed bytes that an image may add to its base and still be unpacked by each pull. */
const LARGE = 10_000_000;

/** Smaller images with which many lessons begin. */
const BEGINNINGS = ["labstore:1", "nats:2.10"];

/** Starts container `server` with these arguments of `docker run`, and repeats `request` until it succeeds. */
export const served = (run: string, request: string): string =>
    `docker run -d --name server ${run} >/dev/null\n${once("server", `{ ${request}; } >/tmp/response 2>&1`)}\ncat /tmp/response`;

/** `smokeTests`: by reference, one for each image of the pack but the variants that only add the layer of alpine-like. */
export function describePack(name: string, smokeTests: Readonly<Record<string, SmokeTest>>): void {
    const pack = packNamed(name);
    const images = pack.images.filter(({ below }) => below === undefined);
    describeFiles(pack);

    describe(`${name} in the VM`, () => {
        const guest = useGuest({ native: false });
        /** The engine's layers before any test has pulled. */
        let stored: string;
        beforeAll(async () => {
            stored = await guest.sh("ls /var/lib/docker/image/overlay2/layerdb/sha256");
        });

        test.each(images)(
            "the layers of $ref are preloaded only if it is large or lessons begin with it",
            async ({ ref, preloaded }) => {
                const hub = await BundledImages.open();
                const { layers, chainId } = await hub.read(ref);
                const base = (await hub.read("debian:trixie-slim")).layers.map(({ digest }) => digest);
                const bytes = layers.reduce((sum, { digest, size }) => sum + (base.includes(digest) ? 0 : size), 0);
                expect(stored.includes(chainId.replace("sha256:", ""))).toBe(
                    bytes > LARGE || preloaded === "image" || BEGINNINGS.includes(ref),
                );
            },
        );

        test.each(images)("$ref is pulled and runs", async ({ ref, preloaded }) => {
            expect(Object.keys(smokeTests)).toContain(ref);
            const { run, prints } = smokeTests[ref]!;
            await (preloaded === "layers" ? pullPreloaded(guest, ref) : guest.sh(`docker pull -q ${ref}`));
            try {
                expect(await guest.sh(run)).toMatch(prints);
            } finally {
                await guest.sh("docker ps -aq | xargs -r docker rm -fv");
            }
        });
    });
}
