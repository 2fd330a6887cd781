/** The images that `image sandbox` builds from the current VM image. */
import { sandboxImageStage } from "../../image/builder/oci/sandbox-image";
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
    { force }: OciRequest,
): Promise<{ ref: string; stage: Stage }[]> {
    const image = await currentImage();
    const sandbox = `drydock/sandbox:${projectVersion()}`;
    return [{ ref: sandbox, stage: await sandboxImageStage({ ...workshop, force }, image, sandbox) }];
}
