import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { root } from "../../../../../src/shared/node/project";
import { containerImages, nameOf } from "../../../../../src/image/builder/stages/container-images";
import { debianInstead, lackingWords } from "../../../../../src/sandbox/internet/package-indexes/debian-lacking";

const packages = [
    { name: "curl", version: "8.14.1-2" },
    { name: "vim-tiny", version: "9" },
    { name: "gcc", version: "14" },
];
const words = (...asked: string[]) => lackingWords(asked, packages);

describe("packages that debian.lab lacks", () => {
    test.each([
        ["vim-nox", "Install in its place: apt-get install -y vim-tiny"],
        ["openjdk-17-jre", "An image of Docker Hub brings it along: FROM openjdk:21"],
        ["docker-ce", "Docker is installed already."],
        ["crul", "Did you mean curl? `apt-cache search .` lists what there is."],
        ["zebra", "Leave it out if you can; `apt-cache search .` lists what there is."],
        // near in letters, and another program
        ["cargl", "Leave it out if you can; `apt-cache search .` lists what there is."],
        // what would replace it is not all there
        ["clang", "Leave it out if you can; `apt-cache search .` lists what there is."],
    ])("%s", (name, advice) => {
        const said = words(name);
        expect(said).toHaveLength(1);
        expect(said[0]).toContain(`${name} is not in debian.lab, the part of Debian that this sandbox has. `);
        expect(said[0]!.endsWith(advice), said[0]).toBe(true);
    });

    test("one that a site was written without", () => {
        expect(lackingWords(["git"], packages, ["git"])).toEqual([
            expect.stringMatching(/^git is not on .* --pack apt$/),
        ]);
    });

    test("a version", () => {
        expect(words("curl=7.*")).toEqual([
            "debian.lab, the part of Debian that this sandbox has, has curl 8.14.1-2 and not 7.*. Leave the version out: apt-get install -y curl",
        ]);
        expect(words("curl=8.14.1-2", "curl=8.*", "curl")).toEqual([]);
    });

    test("each once, and what is no name not at all", () => {
        expect(words("zebra", "zebra", "", "=1")).toHaveLength(1);
        expect(words(...Array.from({ length: 500 }, (_, index) => `zebra${index}`))).toHaveLength(40);
        expect(words("(a+)+*[")).toEqual([expect.stringContaining("(a+)+*[ is not in debian.lab")]);
    });
});

test("what is named in their place exists", () => {
    const { debian } = JSON.parse(readFileSync(join(root, "vm-images/image.lock.json"), "utf8")) as {
        debian: { archive: Record<string, string> };
    };
    const lacking = Object.keys(debianInstead.packages)
        .flatMap(list => list.split(" "))
        .filter(name => !(name in debian.archive));
    expect(lacking).toEqual([]);
    const refs = containerImages.flatMap(image => [image.ref, nameOf(image)]);
    expect(Object.keys(debianInstead.images).filter(image => !refs.includes(image))).toEqual([]);
    // a name that is there needs no replacement, and its entry would never be read
    const named = Object.values(debianInstead).flatMap(list => Object.values(list).flat());
    expect(named.filter(name => name in debian.archive)).toEqual([]);
});

test.each(["g++", "g+"])("a package that a site left out is named in full when apt reports %s", reported => {
    expect(lackingWords([reported], packages, ["g++"])).toEqual([expect.stringMatching(/^g\+\+ is not on this site/)]);
});
