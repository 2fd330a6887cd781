/** Where a check runs a program: in the machine, or in a running container. */
import { sameImage } from "../../base/image-reference";
import type { ContainerSummary } from "../../docker/docker";
import type { CheckContext } from "../check";
import { allContainers, callOf } from "./look";
import type { Failure } from "../outcome";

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
    const container = findContainer(await allContainers(context), nameOrImage);
    if (!container)
        return {
            code: codes.none,
            failure: {
                message: `This step looks into the container ${nameOrImage}, but there is none. The text says how to start it; \`docker ps -a\` lists the containers that exist.`,
                expected: nameOrImage,
                found: "no such container",
            },
        };
    if (container.state !== "running")
        return {
            code: codes.stopped,
            failure: {
                message: `The container ${callOf(container)} is not running (${container.status}). Start it with \`docker start ${callOf(container)}\`.`,
                expected: "running",
                found: container.state,
            },
        };
    return container.id;
}

function findContainer(all: readonly ContainerSummary[], nameOrImage: string): ContainerSummary | undefined {
    return (
        all.find(one => one.names.includes(nameOrImage)) ??
        all.find(one => one.state === "running" && sameImage(one.image, nameOrImage)) ??
        all.find(one => sameImage(one.image, nameOrImage))
    );
}
