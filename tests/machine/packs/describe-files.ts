/** What a pack's images promise before they run, read from their files: configuration, names, labels and layers. */
import { beforeAll, describe, expect, test } from "vitest";
import { CORE, packsOfImages, type Pack } from "../../../src/image/builder/packs/list";
import { containerImages, nameOf } from "../../../src/image/builder/stages/container-images";
import { BundledImages } from "../image-contracts/bundled-image";
import { configurations, DEBIAN_VARIABLES } from "../image-contracts/configurations";
import { documentedRefs } from "../image-contracts/documented-images";

export function describeFiles({ name, images }: Pack): void {
    describe(`the files of ${name}`, () => {
        let hub: BundledImages;
        beforeAll(async () => {
            hub = await BundledImages.open();
        });
        const own = images.filter(({ below }) => below === undefined);
        const variants = images.filter(({ below }) => below !== undefined);

        test.each(own)("$ref has the configuration that is promised, and nothing else", async ({ ref }) => {
            const { ref: _, ...promised } = configurations.find(one => one.ref === ref)!;
            const { ports } = promised;
            const [{ configuration, layers }, debian] = await Promise.all([
                hub.read(ref),
                hub.read("debian:trixie-slim"),
            ]);
            const isOnDebian = layers[0]!.digest === debian.layers[0]!.digest;
            expect(configuration).toEqual({
                ...promised,
                ...(ports && { ports: [...ports].sort() }),
                ...(isOnDebian && { variables: { ...DEBIAN_VARIABLES, ...promised.variables } }),
            });
        });

        test.each(own)("$ref has labels that say what it is and who made it", async ({ ref }) => {
            const { labels, architecture } = await hub.read(ref);
            expect(architecture).toBe("amd64");
            expect(labels["org.opencontainers.image.title"]).toBe(nameOf({ ref }));
            expect(labels["org.opencontainers.image.description"]).toMatch(/\bDrydock\b/);
        });

        test.each(variants)("$ref is the image below, with the layer of alpine-like on top", async ({ ref, below }) => {
            const [variant, lower, alpine] = await Promise.all([
                hub.read(ref),
                hub.read(containerImages.find(({ folder }) => folder === below)!.ref),
                hub.read("alpine-like:latest"),
            ]);
            expect(variant.layers).toEqual([...lower.layers, alpine.layers.at(-1)]);
            expect(variant.configuration).toEqual(lower.configuration);
        });

        test("have every tag that the list of images or docs/reference/images.md names", () => {
            const listed = images.flatMap(({ ref, tags = [] }) => [
                ref,
                ...tags.map(tag => `${nameOf({ ref })}:${tag}`),
            ]);
            const documented = documentedRefs.filter(ref => (packsOfImages([ref]).at(-1) ?? CORE) === name);
            expect([...listed, ...documented].filter(ref => !hub.names.has(ref))).toEqual([]);
        });
    });
}
