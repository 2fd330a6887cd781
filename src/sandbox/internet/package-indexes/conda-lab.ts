/** `http://conda.lab/conda-forge/`: a conda channel, read-only, with unchanged packages of conda-forge. */
import { Hono } from "hono";
import * as v from "valibot";
import { msg } from "../../../shared/i18n/message";
import { sendBundleFile } from "../bundle-file";
import { kept, readIndex } from "../bundle-index";
import type { Bundle, IndexEnv } from "../internet";

const FOLDER = "internet/conda/";

const text = v.string();
/** Its other fields go into repodata.json as they are. */
const recordSchema = v.looseObject({ name: text, version: text, license: text, subdir: text, fn: text, sha256: text });

type CondaRecord = v.InferOutput<typeof recordSchema>;

/** Rejects with "internet.damaged" if the index is not in the form that the image build writes. */
export async function readCondaIndex(bundle: Bundle): Promise<CondaRecord[]> {
    const schema = v.object({ packages: v.array(recordSchema) });
    return (await readIndex(bundle, `${FOLDER}index.json`, schema, msg("conda packages"))).packages;
}

export function condaLab(bundle: Bundle): Hono<IndexEnv> {
    const index = kept(() => readCondaIndex(bundle));
    const app = new Hono<IndexEnv>();
    app.get("/", async c => {
        const lines = (await index()).map(({ name, version }) => `  ${name} ${version}\n`);
        return c.text(`conda.lab has ${lines.length} packages of the channel conda-forge:\n${lines.join("")}`);
    });
    app.get("/conda-forge/:subdir/repodata.json", async c => {
        const subdir = c.req.param("subdir");
        const records = (await index()).filter(one => one.subdir === subdir);
        const byFile = (ending: string): Record<string, CondaRecord> =>
            Object.fromEntries(records.filter(({ fn }) => fn.endsWith(ending)).map(one => [one.fn, one]));
        return c.json({ info: { subdir }, packages: byFile(".tar.bz2"), "packages.conda": byFile(".conda") });
    });
    app.get("/conda-forge/:subdir/:file", async c => {
        const found = (await index()).find(({ fn }) => fn === c.req.param("file"));
        if (!found) return c.notFound();
        const type = "application/octet-stream";
        return sendBundleFile(c.req.raw, bundle, FOLDER + found.fn, { etag: found.sha256, type });
    });
    return app;
}
