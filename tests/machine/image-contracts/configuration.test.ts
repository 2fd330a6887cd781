/** The table of configurations and docs/reference/images.md cover every image. ../packs compares both with the built images. */
import { describe, expect, test } from "vitest";
import { containerImages, nameOf } from "../../../src/image/builder/stages/container-images";
import { configurations } from "./configurations";
import { documentedRefs, sections } from "./documented-images";

test("each image of the hub is in the table", () => {
    expect(configurations.map(({ ref }) => ref).sort()).toEqual(containerImages.map(({ ref }) => ref).sort());
});

describe("docs/reference/images.md", () => {
    test("has a section for each image that students pull", () => {
        // one for all images of a name
        const pulled = new Set(containerImages.filter(({ ref }) => !ref.startsWith("docker/")).map(nameOf));
        expect([...sections.keys()].sort()).toEqual([...pulled].sort());
    });

    test("names tags in the form that the packs' tests look for", () => {
        expect(documentedRefs.length).toBeGreaterThan(30);
    });
});
