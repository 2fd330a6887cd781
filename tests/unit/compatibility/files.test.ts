import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { expect, test, vi } from "vitest";
import { readLessons } from "../../../src/authoring/read-lessons";
import { readBackup } from "../../../src/classroom/backup/backup-file";
import { restorePractice } from "../../../src/classroom/backup/practice";
import { readBundleLock } from "../../../src/image/builder/pins/bundle-lock";
import { readLock } from "../../../src/image/builder/pins/lock";
import { readPackage } from "../../../src/course/format/packaging/course-package";
import { parseManifest } from "../../../src/machine/image/manifest";
import { fixture, releasesWith } from "./releases";

const json = (path: string): object => JSON.parse(readFileSync(path, "utf8"));

test.each(releasesWith("lab.drydock"))("a .drydock file of %s opens whole", async release => {
    const { about, files } = await readPackage(new Blob([readFileSync(fixture(release, "lab.drydock"))]));
    expect(about.id).toBe("lab");
    expect(files).toEqual(await readLessons(fixture(release, "lessons")));
});

test.each([
    ["container", { version: 2, files: "in another shape" }],
    ["course.yaml", { files: { "course.yaml": "format: 2\nname: lab\n" } }],
])("a .drydock file with a newer %s needs a newer Drydock", async (_name, change) => {
    const content: object = JSON.parse(gunzipSync(readFileSync(fixture("318b8ed", "lab.drydock"))).toString());
    await expect(readPackage(new Blob([gzipSync(JSON.stringify({ ...content, ...change }))]))).rejects.toMatchObject({
        code: "course.newer",
        message: "This course needs a newer version of Drydock.",
    });
});

test.each(releasesWith("work.drydock-backup"))("a backup of %s is read whole", async release => {
    expect(await readBackup(new Blob([readFileSync(fixture(release, "work.drydock-backup"))]))).toEqual({
        createdAt: Date.UTC(2026, 0, 15, 12),
        seed: "0123456789abcdef",
        lessons: [{ id: "images/flask", files: new Map([["app.py", new TextEncoder().encode("# mine")]]) }],
    });
});

test.each(releasesWith("practice.drydock-backup"))("a backup of %s restores the practice history", async release => {
    const { practice } = await readBackup(new Blob([readFileSync(fixture(release, "practice.drydock-backup"))]));
    const merge = vi.fn(async () => 1);
    expect(await restorePractice(practice, { merge })).toEqual({ attempts: 1 });
    expect(merge).toHaveBeenCalledWith([expect.objectContaining({ item: "cache", outcome: "failed" })]);
});

/** A file's JSON without the fields of what Drydock no longer builds: docs/reference/formats.md lists them. */
const jsonWithout = (path: string, ignored: Record<string, string[]>) =>
    JSON.parse(readFileSync(path, "utf8"), (key, value) => {
        for (const field of ignored[key] ?? []) delete value[field];
        return value;
    });

test.each(releasesWith("image.lock.json"))("the lock files of %s are read whole", async release => {
    const [image, bundle] = [fixture(release, "image.lock.json"), fixture(release, "bundle.lock.json")];
    expect(await readLock(image)).toMatchObject(
        jsonWithout(image, { debian: ["busybox", "kernelSource", "sourceFiles"], pip: ["buildTools"] }),
    );
    expect(await readBundleLock(bundle)).toMatchObject(json(bundle));
});

test.each(releasesWith("image.json"))("the image.json of %s is read whole", release => {
    const path = fixture(release, "image.json");
    expect(parseManifest(readFileSync(path, "utf8"))).toMatchObject(
        jsonWithout(path, { "": ["precompiled"], snapshot: ["code"] }),
    );
});

test("a newer lock file needs a newer Drydock", async () => {
    const folder = mkdtempSync(join(tmpdir(), "drydock-lock-"));
    const path = join(folder, "lock.json");
    writeFileSync(path, '{"format":2}');
    for (const read of [readLock, readBundleLock])
        await expect(read(path)).rejects.toMatchObject({ code: "image.lock-newer" });
    rmSync(folder, { recursive: true });
});
