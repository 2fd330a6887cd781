/** A browser's requests and streams are not Node's, and a failure only shows as a slow pull. */
// @module-tag slow
import { randomBytes } from "node:crypto";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { servedMirror } from "../../src/hosting/mirror/route";
import { digestOf } from "../../src/image/builder/formats/oci-folder";
import { fileNode } from "../../src/image/builder/tree/node";
import { writeTar } from "../../src/image/builder/tree/tar";
import { serveImages } from "../real-images/serve-images";
import { Visit } from "./visit";

test("the page unpacks a real image's layer", async () => {
    // more than the staging area takes at once
    const content = randomBytes(20 << 20);
    const tar = writeTar([{ path: "/large", node: fileNode(content) }], { mtime: 1_700_000_000 });
    const blob = gzipSync(tar, { level: 1 });
    const mediaType = "application/vnd.oci.image.layer.v1.tar+gzip";
    const descriptor = { mediaType, digest: digestOf(blob), size: blob.length };
    const registry = await serveImages({ app: [{ descriptor, diffId: digestOf(tar), blob }] });
    onTestFinished(() => registry.close());
    const visit = await Visit.open({ served: servedMirror(registry.mirror) });
    onTestFinished(() => visit.close());
    visit.page.on("console", message => message.text().includes("unpacks") && visit.complaints.push(message.text()));

    await visit.student.open(visit.url, "playground");
    await visit.succeeds("docker pull -q real/app");
    expect(visit.complaints).toEqual([]);
    await visit.succeeds("grep ' erofs ' /proc/mounts");
    await visit.succeeds("docker cp $(docker create real/app none):large /tmp");
    await visit.succeeds(`sha256sum /tmp/large | grep ${digestOf(content).slice("sha256:".length)}`);
});
