/** Containers that the author ran by hand. */
import type { ContainerDetails } from "../../../machine/docker/docker";
import { opensShell } from "../container-shell";
import { changedFields, filterFields, isEmpty, notAmong, type Draft, type Fields } from "../draft";
import type { Recorded } from "../guest-state";
import { FIRST_RANDOM_PORT, isGeneratedName, isVolatile } from "../volatile";

type State = Recorded["after"];

/** An image that Compose built has its project's labels, and passes them on to any container; not so this one. */
export const isOfCompose = (labels: Record<string, string>): boolean => "com.docker.compose.oneoff" in labels;

const byHand = ({ containers }: State): ContainerDetails[] =>
    containers.filter(({ labels }) => !isOfCompose(labels) && !("com.docker.swarm.task.id" in labels));

export const chosenPorts = ({ ports, state }: ContainerDetails): Record<string, number> =>
    Object.fromEntries(
        ports.flatMap(({ hostPort, containerPort, protocol }) =>
            state === "running" && protocol === "tcp" && hostPort && hostPort < FIRST_RANDOM_PORT
                ? [[hostPort, containerPort]]
                : [],
        ),
    );

/** Without those of its image. */
export function ownVariables({ env, imageId }: ContainerDetails, { images }: State): Record<string, string> {
    const inherited = images.find(({ id }) => id === imageId)?.env;
    return filterFields(changedFields(env, inherited), (value, name) => name !== "PATH" && !isVolatile(value));
}

/** Statuses from 128 up tell which signal came first, which depends on the machine's speed. */
export const ownExitCode = (code: number): number | undefined => (code < 128 ? code : undefined);

function settingsOf(container: ContainerDetails, state: State): Fields {
    const { image, mounts, networks, memoryLimit, restartPolicy, exitCode } = container;
    const sources = Object.fromEntries(mounts.map(({ destination, name, source }) => [destination, name ?? source]));
    return {
        image: isVolatile(image) ? undefined : image,
        state: container.state === "restarting" ? undefined : container.state,
        exitCode: container.state === "exited" ? ownExitCode(exitCode) : undefined,
        publishes: chosenPorts(container),
        env: ownVariables(container, state),
        mounts: filterFields(sources, source => source !== "" && !isVolatile(source)),
        networks: Object.keys(networks).filter(name => name !== "bridge"),
        memory: memoryLimit / 2 ** 20,
        restart: restartPolicy || "no",
    };
}

const DEFAULTS: Fields = { memory: 0, restart: "no" };

const draft = (fields: Fields): Draft => ({ kind: "container", fields, grades: "state" });

export const containerDrafts = (recorded: Recorded): Draft[] => [...named(recorded), ...unnamed(recorded)];

function named({ before, after, typed, commands }: Recorded): Draft[] {
    const among = (state: State) => byHand(state).filter(({ name }) => !isGeneratedName(name, typed));
    const changed = among(after).flatMap(container => {
        const { name } = container;
        const earlier = among(before).find(one => one.name === name);
        const settings: Fields = {
            ...settingsOf(container, after),
            ...(commands.some(opensShell) && { exitCode: undefined }),
        };
        const changes = changedFields(settings, earlier ? settingsOf(earlier, before) : DEFAULTS);
        if (isEmpty(changes)) return [];
        // whoever replaces a container can get any setting wrong
        return draft({ name, ...(earlier?.id !== container.id && changedFields(settings, DEFAULTS)), ...changes });
    });
    const removed = notAmong(among(before), among(after), ({ name }) => name);
    return [...changed, ...removed.map(({ name }) => draft({ name, count: 0 }))];
}

/** One that has exited is left to the events, since a student may run it with --rm. */
function unnamed({ before, after, typed }: Recorded): Draft[] {
    const among = (state: State) =>
        byHand(state).filter(({ name, image }) => isGeneratedName(name, typed) && !isVolatile(image));
    const running = (state: State) => among(state).filter(one => one.state === "running");
    const started = notAmong(running(after), running(before), ({ id }) => id).flatMap(container => {
        const settings = changedFields(settingsOf(container, after), DEFAULTS);
        const alike = (state: State) =>
            state.containers.filter(one => isEmpty(changedFields(settings, settingsOf(one, state)))).length;
        const count = alike(after);
        return count === alike(before) ? [] : draft({ ...settings, ...(count > 1 && { count }) });
    });
    const removed = notAmong(among(before), after.containers, ({ image }) => image);
    const stopped = notAmong(running(before), [...running(after), ...removed], ({ image }) => image);
    return [
        ...started,
        ...removed.map(({ image }) => draft({ image, count: 0 })),
        ...stopped.map(({ image }) => draft({ image, state: "running", count: 0 })),
    ];
}
