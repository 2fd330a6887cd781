/** The mirror reads these lists with the host's xz. */
// @debian xz-utils
import { expect, test } from "vitest";
import { withMirror } from "../../../../src/sandbox/internet/mirror/with-mirror";
import { createInternet } from "../../../../src/sandbox/internet/router";
import { Store } from "../../../../src/shared/state/store";
import { debianFiles } from "../../../unit/hosting/mirror/debian-files";
import { startMirror, startUpstream } from "../../../unit/hosting/mirror/upstream";
import { bundleOf } from "../../../unit/sandbox/internet/package-indexes/wheels";

test("a Debian archive with only xz lists passes unchanged, as far as they name the files", async () => {
    const upstream = await startUpstream(debianFiles({ packing: "xz" }));
    const { mirror } = await startMirror({ debian: { url: `${upstream.url}debian/` } });
    const internet = withMirror(createInternet(bundleOf({})), mirror, { standIns: new Store(false) });
    for (const [path, content] of Object.entries(upstream.files)) {
        const answer = await internet(new Request(`http://ftp.debian.example${path.replace("+", "%2b")}`));
        if (content === "unlisted") expect(answer.status).toBe(404);
        else expect(Buffer.from(await answer.arrayBuffer()), path).toEqual(Buffer.from(content as string));
    }
});
