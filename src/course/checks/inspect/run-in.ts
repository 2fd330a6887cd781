/** Where a check runs a program: in the machine, or in a running container. */
import { sameImage } from "../../../shared/domain/image-reference";
import { msg } from "../../../shared/i18n/message";
import type { ContainerSummary } from "../../../machine/docker/docker";
import type { CheckContext } from "../check";
import { allContainers, callOf } from "./look";
import type { Failure } from "../outcome";
import { idOfTag } from "./same-image";

/** A place where nothing can run. */
export interface NoPlace<Code> {
    code: Code;
    failure: Failure;
}

/** The id of the running container that has this name or image. `codes`: what the kind calls the failures. */
export async function runningContainer<Code extends string>(
    context: CheckContext,
    nameOrImage: string,
    codes: { none: Code; stopped: Code },
): Promise<string | NoPlace<Code>> {
    const container = await findContainer(context, nameOrImage);
    if (!container)
        return {
            code: codes.none,
            failure: {
                message: msg(
                    "This step checks the container {container}, which does not exist. The lesson explains how to start it; `docker ps -a` lists the containers that exist.",
                    { container: nameOrImage },
                ),
                expected: nameOrImage,
                found: msg("no such container"),
            },
        };
    if (container.state !== "running")
        return {
            code: codes.stopped,
            failure: {
                message: msg(
                    "The container {container} is not running ({status}). Start it with `docker start {container}`.",
                    { container: callOf(container), status: container.status },
                ),
                expected: "running",
                found: container.state,
            },
        };
    return container.id;
}

async function findContainer(context: CheckContext, nameOrImage: string): Promise<ContainerSummary | undefined> {
    const all = await allContainers(context);
    const running = all.filter(one => one.state === "running");
    const found =
        all.find(one => one.names.includes(nameOrImage)) ?? running.find(one => sameImage(one.image, nameOrImage));
    if (found) return found;
    const id = await idOfTag(context, nameOrImage);
    return running.find(one => one.imageId === id) ?? all.find(one => sameImage(one.image, nameOrImage));
}
