/** What is known of a project before it is built. */
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { refuseImpossible } from "../../../../src/authoring/frozen/impossible-images";
import { readProject } from "../../../../src/authoring/frozen/project";
import { projectImages } from "../../../../src/authoring/frozen/project-images";
import { bundle } from "../../../../src/cli/commands/bundle/bundle";
import { startRegistry } from "../../hosting/mirror/registry";
import { startMirror, startUpstream } from "../../hosting/mirror/upstream";
import { folderOf, newCourse } from "./course";

const imagesOf = async (files: Record<string, string>) => projectImages(await readProject(folderOf(files), "shop"));

test("a project is read without generated folders and links", async () => {
    const folder = folderOf({ Dockerfile: "", "run.sh": "#!/bin/sh", "node_modules/a/b.js": "", ".git/HEAD": "" });
    symlinkSync("Dockerfile", join(folder, "link"));
    const { files, links } = await readProject(folder, "shop");
    expect([...files].map(([path, { executable }]) => [path, executable])).toEqual([
        ["Dockerfile", false],
        ["run.sh", true],
    ]);
    expect(links).toEqual(["link"]);
});

describe("its images", () => {
    test("are those of the services that start, and of the stages that they need", async () => {
        const images = await imagesOf({
            ".env": 'DB="mongo"\r\n',
            "compose.yaml": [
                "services:",
                "  web: { image: shop, build: { context: web, target: run, args: { VERSION: '3.12' } } }",
                "  worker: { image: shop }",
                "  db:",
                "    image: ${DB}:${TAG:-7}",
                "  tools: { image: rust, profiles: [debug] }",
                "  cache: { image: memcached }",
                "  unknown: { image: $UNKNOWN }",
            ].join("\n"),
            "compose.override.yaml": "services:\n  cache:\n    image: redis",
            "web/Dockerfile": [
                "ARG VERSION=3.9",
                "FROM --platform=$BUILDPLATFORM python:${VERSION} AS build",
                "FROM swift AS unused",
                "FROM scratch AS run",
                "COPY --from=build /a /a",
                "COPY --from=busybox /b /b",
                "FROM haskell",
            ].join("\n"),
        });
        expect(images.map(({ file, line, ref }) => `${file}:${line} ${ref}`)).toEqual([
            "web/Dockerfile:2 python:3.12",
            "web/Dockerfile:6 busybox",
            "compose.yaml:5 mongo:7",
            "compose.override.yaml:3 redis",
        ]);
    });

    test("without an index, the configuration says the platform", async () => {
        const registry = await startRegistry();
        for (const architecture of ["amd64", "arm64"])
            registry.push("a/b", architecture, Buffer.from("layer"), { architecture });
        const { mirror } = await startMirror({ images: registry.upstream });
        const images = await imagesOf({ Dockerfile: "FROM a/b:amd64\nFROM a/b:arm64\n" });
        await expect(refuseImpossible(images, { mirror, standIns: false, catalogue: [] })).rejects.toThrow(
            /images:\n.*a\/b:arm64: It exists for linux\/arm64, but not for linux\/amd64\.$/,
        );
    });

    test("that cannot exist here are all named, with their place and cause", async () => {
        const index = (architecture: string) =>
            JSON.stringify({ manifests: [{ platform: { os: "linux", architecture } }] });
        const upstream = await startUpstream({
            "/v2/library/arm/manifests/1": index("arm64"),
            "/v2/library/fine/manifests/1": index("386"),
        });
        const { mirror } = await startMirror({ images: upstream });
        const refs = ["mongo:7", "arm:1", "mysql:8", "example.org/a/b", "fine:1", "mariadb"];
        const images = await imagesOf({
            "compose.yaml": `services:\n${refs.map((ref, at) => `  s${at}: { image: "${ref}" }\n`).join("")}`,
        });
        const named = (standIns: boolean) =>
            refuseImpossible(images, {
                mirror,
                standIns,
                catalogue: [{ ref: "mariadb:latest", architecture: "386" }],
            }).then(
                () => [],
                ({ message }: Error) => message.split("\n").slice(1),
            );
        expect(await named(false)).toEqual([
            expect.stringMatching(/compose.yaml:2: mongo:7: .*has no such public file\.$/),
            expect.stringMatching(/compose.yaml:3: .*exists for linux\/arm64, but not for linux\/amd64/),
            expect.stringMatching(/compose.yaml:4: .*With --stand-ins, mariadb takes its place/),
            expect.stringMatching(/compose.yaml:5: .*Only Docker Hub/),
        ]);
        expect((await named(true)).join()).not.toContain("mysql");
    });
});

test.each([
    ["add project", "name one project's folder"],
    ["add project PROJECT/none", "is not a folder"],
    ["add project COURSE", "neither a Dockerfile nor a Compose file"],
    ["add project PROJECT", "name the course with --course"],
    ["add project PROJECT --course COURSE --wait 0", "--wait takes a whole number"],
    ["remove project shop --course COURSE", "has no frozen project shop"],
    ["add npm left --course COURSE", "--course goes with"],
])("bundle %s: %s", async (line, words) => {
    const [project, course] = [folderOf({ Dockerfile: "FROM scratch" }), newCourse().folder];
    const argv = line.split(" ").map(word => word.replace("PROJECT", project).replace("COURSE", course));
    await expect(bundle.run(argv)).rejects.toThrow(words);
});
