/** The file in which the page's build lists the npm packages that it bundled. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";

const schema = v.object({
    format: v.literal(1),
    packages: v.array(
        v.object({
            name: v.string(),
            version: v.string(),
            license: v.optional(v.string()),
            /** As in package-lock.json. */
            integrity: v.optional(v.string()),
            /** Its licence and notice files; "" if it has none. */
            text: v.string(),
            /** It is copied into Drydock's source, and not from npm. */
            vendored: v.optional(v.boolean()),
        }),
    ),
});

export type PagePackage = v.InferOutput<typeof schema>["packages"][number];

/** `page`: the folder of the built page. Rejects with "licenses.no-page". */
export async function readPagePackages(page: string): Promise<PagePackage[]> {
    try {
        return v.parse(schema, JSON.parse(await readFile(join(page, "licenses.json"), "utf8"))).packages;
    } catch (thrown) {
        throw new DrydockError(
            "licenses.no-page",
            `The page in ${page} has no list of its packages.`,
            "Build it again: npm run build",
            { cause: thrown },
        );
    }
}
