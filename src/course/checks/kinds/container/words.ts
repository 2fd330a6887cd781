/** What a check of a container looks for, and what it says when that is there. */
import { list, msg, type Translatable } from "../../../../shared/i18n/message";
import type { ContainerDetails } from "../../../../machine/docker/docker";

interface Wanted {
    name?: string | undefined;
    image?: string | undefined;
    state?: ContainerDetails["state"] | undefined;
    publishes?: Record<string, number> | undefined;
    count?: number | undefined;
    exitCode?: number | undefined;
}

/** "a running container from nginx with its port 80 published on port 8080" */
export function inWords(spec: Wanted): Translatable {
    const { state, publishes } = spec;
    const which = identified(spec);
    const container =
        state && state !== "running" ? msg("{container} in the state {state}", { container: which, state }) : which;
    if (!publishes) return container;
    const ports = Object.entries(publishes).map(([hostPort, containerPort]) =>
        msg("its port {containerPort} published on port {hostPort}", { containerPort, hostPort }),
    );
    return msg("{container} with {ports}", { container, ports: list(ports) });
}

function identified({ name, image = "", state, count = 1 }: Wanted): Translatable {
    const isRunning = count === 1 && state === "running";
    if (!name)
        return isRunning
            ? msg("a running container from {image}", { image })
            : msg(
                  "{count, plural, =0 {no container from {image}} one {a container from {image}} other {# containers from {image}}}",
                  { count, image },
              );
    if (!image)
        return isRunning
            ? msg("a running container named {name}", { name })
            : msg(
                  "{count, plural, =0 {no container named {name}} one {a container named {name}} other {# containers named {name}}}",
                  { count, name },
              );
    return isRunning
        ? msg("a running container named {name} from {image}", { name, image })
        : msg(
              "{count, plural, =0 {no container named {name} from {image}} one {a container named {name} from {image}} other {# containers named {name} from {image}}}",
              { count, name, image },
          );
}

/** "The container clock, image busybox, is running." */
export function inOrder(spec: Wanted, names: readonly string[]): Translatable {
    const { image, exitCode: code, publishes } = spec;
    const state = spec.state ?? (publishes ? "running" : undefined);
    const count = names.length;
    const containers = list(names);
    const ports = list(Object.entries(publishes ?? {}).map(([outside, inside]) => `${outside}:${inside}`));
    if (state === "running" && ports.items.length > 0)
        return image === undefined
            ? msg(
                  "{count, plural, one {The container {containers} is running and publishes {ports}.} other {The containers {containers} are running and publish {ports}.}}",
                  { count, containers, ports },
              )
            : msg(
                  "{count, plural, one {The container {containers}, image {image}, is running and publishes {ports}.} other {The containers {containers}, image {image}, are running and publish {ports}.}}",
                  { count, containers, image, ports },
              );
    if (state === "running")
        return image === undefined
            ? msg(
                  "{count, plural, one {The container {containers} is running.} other {The containers {containers} are running.}}",
                  { count, containers },
              )
            : msg(
                  "{count, plural, one {The container {containers}, image {image}, is running.} other {The containers {containers}, image {image}, are running.}}",
                  { count, containers, image },
              );
    if (state !== undefined && state !== "exited")
        return image === undefined
            ? msg(
                  "{count, plural, one {The container {containers} is {state}.} other {The containers {containers} are {state}.}}",
                  { count, containers, state },
              )
            : msg(
                  "{count, plural, one {The container {containers}, image {image}, is {state}.} other {The containers {containers}, image {image}, are {state}.}}",
                  { count, containers, image, state },
              );
    if (code !== undefined)
        return image === undefined
            ? msg(
                  "{count, plural, one {The container {containers} has exited with code {code}.} other {The containers {containers} have exited with code {code}.}}",
                  { count, containers, code },
              )
            : msg(
                  "{count, plural, one {The container {containers}, image {image}, has exited with code {code}.} other {The containers {containers}, image {image}, have exited with code {code}.}}",
                  { count, containers, image, code },
              );
    if (state === "exited")
        return image === undefined
            ? msg(
                  "{count, plural, one {The container {containers} has exited.} other {The containers {containers} have exited.}}",
                  { count, containers },
              )
            : msg(
                  "{count, plural, one {The container {containers}, image {image}, has exited.} other {The containers {containers}, image {image}, have exited.}}",
                  { count, containers, image },
              );
    return image === undefined
        ? msg("{count, plural, one {The container {containers} exists.} other {The containers {containers} exist.}}", {
              count,
              containers,
          })
        : msg(
              "{count, plural, one {The container {containers}, image {image}, exists.} other {The containers {containers}, image {image}, exist.}}",
              { count, containers, image },
          );
}
