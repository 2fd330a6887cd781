/** A site with one small course and no VM. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gradedCourse } from "../e2e/graded-course";

/** Steps "port" (2 points) and "stop" (1 point, with the prediction "listed"). A hint costs 10 %. */
export const PORTS = "basics/ports";
/** A challenge with the step "shop" (1 point). */
export const REPAIR = "basics/repair";

export function writeSmallSite(folder: string): string {
    for (const [path, content] of [...gradedCourse.files, ["index.html", "<!doctype html>"] as const]) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
    }
    const site = {
        format: 1,
        id: "small",
        version: "0",
        image: "none",
        packs: [],
        courses: [],
        files: {},
        earlier: {},
    };
    writeFileSync(join(folder, "site.json"), JSON.stringify(site));
    writeFileSync(join(folder, "config.json"), "{}");
    return folder;
}
