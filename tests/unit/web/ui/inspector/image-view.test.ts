import { expect, test, vi } from "vitest";
import { deferred } from "../../../../../src/shared/async/deferred";
import type { LayerChange } from "../../../../../src/machine/agent/agent";
import type { Images, LayeredImage } from "../../../../../src/sandbox/inspector/layers";
import { ImageView } from "../../../../../src/web/ui/inspector/layers/image-view.svelte";

const image: LayeredImage = {
    id: "sha256:web",
    names: ["web:1"],
    bytes: 100,
    layers: ["/a", "/b", "/c"].map(folder => ({ folder, below: [] })),
};

test("the layers are no longer compared when the image is no longer shown", async () => {
    const first = deferred<readonly LayerChange[]>();
    const changes = vi.fn(() => first.promise);
    const images = { steps: async () => [], changes } as unknown as Images;
    const view = new ImageView(images, () => ({ entries: [], textAt: async () => undefined }));
    const stop = view.read(image);
    const counted = view.countWaste(image);
    stop();
    first.resolve([]);
    await counted;
    expect(changes).toHaveBeenCalledOnce();
});
