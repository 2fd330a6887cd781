import { expect, test } from "vitest";
import { createInternet } from "../../../../../src/sandbox/internet/router";
import { bundleOfFiles } from "../bundle-of-files";

const record = (name: string, subdir: string, fn: string) => ({
    name,
    version: "1.0",
    license: "MIT",
    depends: ["python"],
    sha256: "0".repeat(64),
    subdir,
    fn,
});
const packages = [record("numpy", "linux-64", "numpy-1.0-0.conda"), record("six", "noarch", "six-1.0-0.tar.bz2")];
const internet = createInternet(
    bundleOfFiles(
        new Map([
            ["internet/conda/index.json", Buffer.from(JSON.stringify({ format: 1, packages }))],
            ["internet/conda/numpy-1.0-0.conda", Buffer.from("its content")],
        ]),
    ),
);
const get = (path: string) => internet(new Request(`http://conda.lab/conda-forge/${path}`));

test("each platform lists its own packages, by the kind of their archive", async () => {
    expect(await (await get("linux-64/repodata.json")).json()).toEqual({
        info: { subdir: "linux-64" },
        packages: {},
        "packages.conda": { "numpy-1.0-0.conda": packages[0] },
    });
    expect(await (await get("noarch/repodata.json")).json()).toMatchObject({
        packages: { "six-1.0-0.tar.bz2": packages[1] },
    });
});

test("only a listed package is served", async () => {
    expect(await (await get("linux-64/numpy-1.0-0.conda")).text()).toBe("its content");
    expect((await get("linux-64/index.json")).status).toBe(404);
});
