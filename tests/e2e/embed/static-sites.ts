/** A static Drydock site below a path, and a folder for host pages on another site. Neither server sends any headers. */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import { serveStatic, writeTestSite, type StaticServer } from "../../deployments/static-site";

export interface StaticSites {
    drydock: StaticServer;
    /** The site's folder, and its address with a slash at the end. */
    siteFolder: string;
    site: string;
    hostFolder: string;
    host: string;
}

/** Served while the tests of the file run; the fields are there from the first `beforeAll` that follows. */
export function serveSites(): StaticSites {
    const top = mkdtempSync(join(tmpdir(), "drydock-embed-"));
    const sites = { siteFolder: join(top, "drydock/docker"), hostFolder: join(top, "host") } as StaticSites;
    let host: StaticServer | undefined;
    beforeAll(async () => {
        mkdirSync(sites.hostFolder);
        await writeTestSite(sites.siteFolder, { embedOrigins: "any" });
        [sites.drydock, host] = await Promise.all([serveStatic(join(top, "drydock")), serveStatic(sites.hostFolder)]);
        sites.site = `${sites.drydock.url}docker/`;
        sites.host = host.url.replace("127.0.0.1", "localhost");
    });
    afterAll(async () => {
        await Promise.all([sites.drydock?.close(), host?.close()]);
        rmSync(top, { recursive: true });
    });
    return sites;
}
