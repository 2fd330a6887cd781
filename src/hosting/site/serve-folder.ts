/** A written site as `startServer` takes it. */
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { DrydockError } from "../../shared/errors";
import { locate } from "../../shared/node/file-serving/files";
import type { ServerOptions } from "../server/server";
import { parseSiteFile, SITE_FILE, type SiteFile } from "./site-file";

type SiteServerOptions = Pick<ServerOptions, "dist" | "image" | "courses" | "version" | "site">;

/** It follows updates of the folder. Rejects with "site.missing", and as `parseSiteFile` throws. */
export async function siteServerOptions(folder: string): Promise<SiteServerOptions> {
    const file = join(folder, SITE_FILE);
    const changed = async (): Promise<string> => stat(file).then(({ mtimeMs, size }) => `${mtimeMs} ${size}`);
    let state = await changed().catch((thrown: unknown) => {
        const advice = "Copy the whole folder again. If it came as a zip file, extract all of it first.";
        throw new DrydockError("site.missing", `${folder} has no ${SITE_FILE}.`, advice, { cause: thrown });
    });
    let site = parseSiteFile(await readFile(file, "utf8"));
    async function current(): Promise<SiteFile> {
        try {
            const now = await changed();
            if (now !== state) [site, state] = [parseSiteFile(await readFile(file, "utf8")), now];
        } catch {
            // it is being replaced: the last list holds until the next request
        }
        return site;
    }
    return {
        dist: folder,
        image: join(folder, "vm"),
        version: site.version,
        courses: {
            get ids() {
                return site.courses;
            },
            async file(id, path) {
                const found = await locate(folder, `courses/${id}/${path}`);
                return found === undefined ? undefined : readFile(found);
            },
        },
        site: {
            async publishes(path) {
                const { files, earlier } = await current();
                return path === SITE_FILE || Object.hasOwn(files, path) || Object.hasOwn(earlier, path);
            },
            config: async () => JSON.parse(await readFile(join(folder, "config.json"), "utf8")) as object,
        },
    };
}
