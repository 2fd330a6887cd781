/** The images that `image sandbox` builds from the current VM image. */
import { sandboxImageStage } from "../../image/builder/oci/sandbox-image";
import { serverImageStage } from "../../image/builder/oci/server-image";
import type { Stage, Workshop } from "../../image/builder/stage-runner/stage";
import { currentImage } from "../../image/store/current-image";
import { projectVersion } from "../../shared/node/project";

export interface OciRequest {
    /** The built page, if the server's image is wanted too. */
    dist?: string | undefined;
    force?: boolean;
}

export async function planOciImages(
    workshop: Workshop,
    { dist, force }: OciRequest,
): Promise<{ ref: string; stage: Stage }[]> {
    const image = await currentImage();
    const forced = { ...workshop, force };
    const [sandbox, server] = [`drydock/sandbox:${projectVersion()}`, `drydock/server:${projectVersion()}`];
    const planned = [{ ref: sandbox, stage: await sandboxImageStage(forced, image, sandbox) }];
    if (dist !== undefined)
        planned.push({ ref: server, stage: await serverImageStage(forced, { image, dist, ref: server }) });
    return planned;
}
