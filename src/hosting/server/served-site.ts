/** The page's folder is a written site, beside which other things may lie: runtimes, a class's data, a teacher's files. */
export interface ServedSite {
    /** `path`: as in site.json. */
    publishes(path: string): Promise<boolean>;
    /** Its config.json. What the server knows itself replaces fields of it. */
    config(): Promise<object>;
}

/** `pathname`: of a request, still percent-encoded. Without a site, every path passes. */
export async function isPublished(site: ServedSite | undefined, pathname: string): Promise<boolean> {
    if (!site) return true;
    try {
        return await site.publishes(pathname === "/" ? "index.html" : decodeURIComponent(pathname.slice(1)));
    } catch (thrown) {
        if (thrown instanceof URIError) return false;
        throw thrown;
    }
}
