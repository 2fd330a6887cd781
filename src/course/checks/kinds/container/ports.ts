/** Why a port of the machine does not lead to a running container. */
import { list, msg, sentences } from "../../../../shared/i18n/message";
import type { ContainerDetails, PortBinding } from "../../../../machine/docker/docker";
import type { CheckContext } from "../../check";
import { fail } from "./failures";
import { misplacedFlag } from "./state";
import { callOf, holderOf } from "../../inspect/look";
import type { Fail } from "../../outcome";

export async function portsProblem(
    wanted: { publishes?: Record<string, number> | undefined },
    details: ContainerDetails,
    context: CheckContext,
): Promise<Fail | undefined> {
    for (const [outside, inside] of Object.entries(wanted.publishes ?? {})) {
        const problem = await portProblem(Number(outside), inside, details, context);
        if (problem) return problem;
    }
    return undefined;
}

async function portProblem(
    outside: number,
    inside: number,
    details: ContainerDetails,
    context: CheckContext,
): Promise<Fail | undefined> {
    const published = details.ports.filter(port => port.hostPort !== undefined && port.protocol === "tcp");
    const there = published.find(port => port.hostPort === outside);
    if (there?.containerPort === inside) return undefined;
    const expected = msg("host port {hostPort} mapped to port {containerPort} in the container", {
        hostPort: outside,
        containerPort: inside,
    });
    const found = published.length === 0 ? msg("nothing published") : list(published.map(inWords));
    const again = msg(
        "Remove it with `docker rm -f {container}` and run it again with `-p {hostPort}:{containerPort}`.",
        { container: details.name, hostPort: outside, containerPort: inside },
    );
    if (there) {
        return fail("container.wrong-inside-port", {
            message: sentences(
                msg(
                    "Host port {hostPort} is mapped to port {found} in the container {container}, but the app listens on {containerPort}. The order is `-p HOST_PORT:CONTAINER_PORT`.",
                    { hostPort: outside, found: there.containerPort, container: details.name, containerPort: inside },
                ),
                again,
            ),
            expected,
            found,
        });
    }
    const holder = await holderOf(context, outside);
    if (holder && holder.id !== details.id)
        return fail("container.port-held-by-another", {
            message: msg(
                "Host port {hostPort} is in use by the container {holder} (image {holderImage}), not by {container} (image {image}). Remove {holder} first with `docker rm -f {holder}`, or check which image you ran.",
                {
                    hostPort: outside,
                    holder: callOf(holder),
                    holderImage: holder.image,
                    container: details.name,
                    image: details.image,
                },
            ),
            expected,
            found: msg("port {hostPort} leads to {holder}", { hostPort: outside, holder: callOf(holder) }),
        });
    if (published.length === 0) {
        const isExposed = details.ports.some(port => port.containerPort === inside);
        return fail("container.not-published", {
            message: sentences(
                msg(
                    "The container {container}, image {image}, is running but publishes no port, so it cannot be reached on host port {hostPort}.",
                    { container: details.name, image: details.image, hostPort: outside },
                ),
                misplacedFlag(details) ?? (isExposed && msg("EXPOSE alone does not publish a port.")),
                again,
            ),
            expected,
            found,
        });
    }
    const swapped =
        published.some(port => port.hostPort === inside && port.containerPort === outside) && inside !== outside;
    return fail("container.published-elsewhere", {
        message: swapped
            ? sentences(
                  msg(
                      "The two numbers after `-p` are the wrong way round for the container {container}: the host port comes first.",
                      { container: details.name },
                  ),
                  again,
              )
            : msg(
                  "The container {container}, image {image}, is running but publishes {ports}, so it cannot be reached on host port {hostPort}. Run one with `-p {hostPort}:{containerPort}`.",
                  {
                      container: details.name,
                      image: details.image,
                      ports: list(published.map(inWords)),
                      hostPort: outside,
                      containerPort: inside,
                  },
              ),
        expected,
        found,
    });
}

const inWords = (port: PortBinding) => `${port.hostPort}:${port.containerPort}`;
