import { createReadStream, mkdtempSync, rmSync } from "node:fs";
import type { RequestListener } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openPullThrough } from "../../src/hosting/mirror/pull-through";
import { listen } from "../../src/hosting/server/listen";
import { CONFIG_TYPE, digestOf, type Descriptor } from "../../src/image/builder/formats/oci-folder";

const MANIFEST_TYPE = "application/vnd.oci.image.manifest.v1+json";

export interface ServedLayer {
    descriptor: Descriptor;
    diffId: string;
    /** Or the path of its file. */
    blob: Buffer | string;
}

/** A registry on loopback with `real/NAME:latest` for each image, and a mirror in front of it. */
export async function serveImages(images: Record<string, readonly ServedLayer[]>) {
    const files = new Map<string, string | Buffer>([["/v2/", Buffer.from("{}")]]);
    const json = (value: object) => {
        const bytes = Buffer.from(JSON.stringify(value));
        files.set(digestOf(bytes), bytes);
        return bytes;
    };
    const digests: Record<string, { manifest: string; config: string }> = {};
    for (const [name, layers] of Object.entries(images)) {
        for (const { descriptor, blob } of layers) files.set(descriptor.digest, blob);
        const config = json({
            os: "linux",
            architecture: "amd64",
            config: { Env: ["PATH=/opt/env/bin:/usr/bin"] },
            rootfs: { type: "layers", diff_ids: layers.map(({ diffId }) => diffId) },
        });
        const manifest = json({
            schemaVersion: 2,
            mediaType: MANIFEST_TYPE,
            config: { mediaType: CONFIG_TYPE, digest: digestOf(config), size: config.length },
            layers: layers.map(({ descriptor }) => descriptor),
        });
        files.set(`/v2/real/${name}/manifests/latest`, manifest);
        digests[name] = { manifest: digestOf(manifest), config: digestOf(config) };
    }
    const respond: RequestListener = ({ url }, response) => {
        const file = files.get(/sha256:\w+$/.exec(url!)?.[0] ?? url!);
        if (typeof file === "string") createReadStream(file).pipe(response);
        else response.writeHead(file ? 200 : 404, { "Content-Type": MANIFEST_TYPE }).end(file);
    };
    const server = await listen(respond, 0, "127.0.0.1");
    const folder = mkdtempSync(join(tmpdir(), "drydock-real-"));
    const upstreams = { images: { url: `http://127.0.0.1:${server.port}/` } };
    const mirror = await openPullThrough({ upstreams, folder, limit: 2 ** 32, tell: console.error });
    async function close() {
        mirror.close();
        await server.close();
        rmSync(folder, { recursive: true });
    }
    return { url: upstreams.images.url, mirror, digests, close };
}
