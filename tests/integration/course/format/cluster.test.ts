import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { clusterPlaygrounds } from "../../../../src/course/format/playground/playground";

const scripts = clusterPlaygrounds
    .flatMap(({ prepare }) => prepare!.files)
    .filter(({ path }) => !path.endsWith(".yaml"));

test.each(scripts)("the script $path is valid bash once it is expanded", ({ content: input }) => {
    expect(spawnSync("bash", ["-n"], { input, encoding: "utf8" })).toMatchObject({ status: 0, stderr: "" });
});
