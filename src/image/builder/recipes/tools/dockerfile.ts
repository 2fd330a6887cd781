import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { buildGo } from "../../stage-runner/go";
import { HUB } from "../../stages/container-image";
import type { PlanRecipe } from "../recipe";

export const dockerfile: PlanRecipe = () => ({
    code: import.meta.filename,
    description:
        "Hands a build on to the Dockerfile front end that the engine has built in; Drydock's own program, not the image of that name on Docker Hub",
    labels: {
        "org.opencontainers.image.licenses": "MIT",
        "moby.buildkit.frontend.network.none": "true",
        "moby.buildkit.frontend.caps":
            "moby.buildkit.frontend.inputs,moby.buildkit.frontend.subrequests,moby.buildkit.frontend.contexts",
    },
    entrypoint: ["/bin/dockerfile-frontend"],
    async run(build) {
        const program = join(build.work, "front-end");
        await buildGo(join(HUB, "dockerfile/front-end"), program, build);
        build.root.write("/bin/dockerfile-frontend", await readFile(program), { mode: 0o755 });
    },
});
