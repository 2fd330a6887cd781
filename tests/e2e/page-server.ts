/** The page with a course and without a machine, for tests of what needs none. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import type { PackedCourse } from "../../src/course/format/packaging/pack-course";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer, type RunningServer } from "../../src/hosting/server/server";

/** Served while the tests of the file run. Returns the server; call that within a test. */
export function servePage(id: string, { files }: Pick<PackedCourse, "files">): () => RunningServer {
    const image = mkdtempSync(join(tmpdir(), "drydock-no-image-"));
    let server: RunningServer | undefined;
    beforeAll(async () => {
        server = await startServer({
            port: 0,
            dist: await ensurePage(),
            image,
            courses: { ids: [id], file: async (_id, path) => files.get(`lessons/${path}`) },
        });
    });
    afterAll(async () => {
        await server?.close();
        rmSync(image, { recursive: true, force: true });
    });
    return () => server!;
}
