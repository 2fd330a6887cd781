/** The engine's events in words: "the container clock was stopped". */
import { spoken } from "../../outcome";

interface Happening {
    type: string;
    action: string;
    attributes?: Record<string, string> | undefined;
}

/** What was done, by the engine's word for it, and the command that does it; NAME stands last if it is left out. */
const doings: Record<string, Record<string, [done: string, command?: string]>> = {
    container: {
        create: ["was created", "run"],
        start: ["was started", "start"],
        restart: ["was restarted", "restart"],
        stop: ["was stopped", "stop"],
        kill: ["received a signal", "kill"],
        die: ["exited", "stop"],
        destroy: ["was removed", "rm -f"],
        pause: ["was paused", "pause"],
        unpause: ["was resumed", "unpause"],
        rename: ["was renamed", "rename NAME NEW_NAME"],
        oom: ["ran out of memory"],
        exec_create: ["ran another command", "exec NAME COMMAND"],
        exec_start: ["ran another command", "exec NAME COMMAND"],
        "health_status: healthy": ["became healthy"],
        "health_status: unhealthy": ["became unhealthy"],
    },
    image: {
        pull: ["was pulled", "pull"],
        push: ["was pushed", "push"],
        tag: ["got a name", "tag NAME NEW_NAME"],
        untag: ["lost a name", "rmi"],
        delete: ["was removed", "rmi"],
        save: ["was saved to a file", "save -o FILE NAME"],
        load: ["was loaded from a file", "load -i FILE"],
    },
    network: {
        create: ["was created", "network create"],
        connect: ["got a container", "network connect NAME CONTAINER"],
        disconnect: ["lost a container", "network disconnect NAME CONTAINER"],
        destroy: ["was removed", "network rm"],
    },
    volume: {
        create: ["was created", "volume create"],
        mount: ["was mounted"],
        unmount: ["was unmounted"],
        destroy: ["was removed", "volume rm"],
    },
};

const SERVICE = "com.docker.compose.service";

/** "a container of the service web ended with exit code 137" */
export function eventInWords({ type, action, attributes = {} }: Happening): string {
    const { name, image, exitCode, [SERVICE]: service, ...others } = attributes;
    const which = [
        name === undefined ? `${type === "image" ? "an" : "a"} ${type}` : `the ${type} ${name}`,
        image === undefined ? "" : `from ${image}`,
        service === undefined ? "" : `of the service ${service}`,
    ];
    const done = doings[type]?.[action]?.[0] ?? `reported "${action}"`;
    const rest = Object.entries(others).map(([key, value]) => `${key} ${value}`);
    return [
        ...which,
        done,
        exitCode === undefined ? "" : `with exit code ${exitCode}`,
        rest.length > 0 ? `with ${spoken(rest)}` : "",
    ]
        .filter(part => part !== "")
        .join(" ");
}

const SEE_INSTRUCTIONS = " The step's instructions explain how to make that happen.";

/** `docker start` helps only if the container exists. */
function startAdvice(name: string | undefined, image: string | undefined): string {
    if (name !== undefined)
        return ` Run \`docker start ${name}\`, or \`docker run --name ${name} ${image ?? "IMAGE"}\` if it does not exist yet.`;
    return image === undefined ? SEE_INSTRUCTIONS : ` Run \`docker run ${image}\`.`;
}

/** How to make it happen, a sentence after a space. */
export function eventAdvice({ type, action, attributes = {} }: Happening): string {
    const command = doings[type]?.[action]?.[1];
    if (command === undefined || command === "run") return SEE_INSTRUCTIONS;
    const { name, image, [SERVICE]: service } = attributes;
    if (command === "start" && service === undefined) return startAdvice(name, image);
    const typed = (name: string) =>
        `\`docker ${/\b(NAME|FILE)\b/.test(command) ? command.replace(/\bNAME\b/, name) : `${command} ${name}`}\``;
    return name === undefined && service !== undefined
        ? ` \`docker compose ps\` shows the names of its containers. Run ${typed("NAME")} with one of them.`
        : ` Run ${typed(name ?? "NAME")}.`;
}
