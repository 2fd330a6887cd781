/** What `site` refuses before it builds or writes anything. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { site } from "../../../../src/cli/commands/site/site";
import { root } from "../../../../src/shared/node/project";
import { reuseOwnCourse } from "../../authoring/cached-course";

reuseOwnCourse();

const folder = mkdtempSync(join(tmpdir(), "drydock-site-command-"));
const out = join(folder, "out");
const origins = ["--page-origin", "https://a.example.edu", "--preview-origin", "https://b.example.net"];
writeFileSync(join(folder, "thesis.tex"), "mine");
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
    ["no folder", [], "cli.usage"],
    ["two folders", [out, out], "cli.usage"],
    ["a folder inside a course", [join(root, "lessons/site")], "cli.usage"],
    ["a folder with other files", [folder], "site.foreign-files"],
    ["a file as the folder", [join(folder, "thesis.tex")], "site.file-error"],
    ["days that are no number", [out, "--prune", "soon"], "cli.usage"],
    ["an unknown pack", [out, "--pack", "postgress"], "pack.unknown"],
    ["a missing course", [out, "--course", join(folder, "absent")], "course.missing"],
    ["one origin of two", [out, ...origins.slice(2)], "preview.origin"],
    ["a preview folder without an origin", [out, "--preview-out", folder], "cli.usage"],
    ["a preview folder inside the site", [out, ...origins, "--preview-out", join(out, "preview")], "cli.usage"],
])("%s", async (_, argv, code) => {
    await expect(site.run([...argv, "--no-build"])).rejects.toMatchObject({ code });
    expect(readdirSync(folder)).toEqual(["thesis.tex"]);
});
