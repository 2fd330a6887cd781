import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { buildGo } from "../../stage-runner/go";
import { hashPath } from "../../stage-runner/stage";
import { HUB } from "../../stages/container-image";
import { addHostFiles } from "../../tree/host-files";
import type { PlanRecipe } from "../recipe";

const SOURCE = join(HUB, "labstore/source");

export const labstore: PlanRecipe = async () => ({
    code: import.meta.filename,
    description:
        "A key-value store, MapReduce and a message broker, small enough to read, for the lessons on distributed systems; Drydock's own",
    labels: { "org.opencontainers.image.licenses": "MIT" },
    // no volume: a new container starts with an empty store, one that is started again has what it had
    workdir: "/usr/src/labstore",
    ports: [7000],
    entrypoint: ["labstore"],
    inputs: [await hashPath(SOURCE)],
    async run(build) {
        const program = join(build.work, "labstore");
        await buildGo(SOURCE, program, build);
        // one program, which looks at the name it was called by
        build.root.write("/usr/local/bin/labstore", await readFile(program), { mode: 0o755 });
        // with its tests, which `files` leaves out: students read this source
        await addHostFiles(build.root, SOURCE, "/usr/src/labstore");
        for (const name of ["labctl", "labmr", "labmq"]) build.root.symlink(`/usr/local/bin/${name}`, "labstore");
    },
});
