/** The engine's events in words: "the container clock was stopped". */
import { list, msg, type Message } from "../../../../shared/i18n/message";

interface Happening {
    type: string;
    action: string;
    attributes?: Record<string, string> | undefined;
}

/** What was done, by the engine's word for it, and the command that does it; NAME stands last if it is left out. */
const doings: Record<string, Record<string, [done: (subject: Message) => Message, command?: string]>> = {
    container: {
        create: [container => msg("{container} was created", { container }), "run"],
        start: [container => msg("{container} was started", { container }), "start"],
        restart: [container => msg("{container} was restarted", { container }), "restart"],
        stop: [container => msg("{container} was stopped", { container }), "stop"],
        kill: [container => msg("{container} received a signal", { container }), "kill"],
        die: [container => msg("{container} exited", { container }), "stop"],
        destroy: [container => msg("{container} was removed", { container }), "rm -f"],
        pause: [container => msg("{container} was paused", { container }), "pause"],
        unpause: [container => msg("{container} was resumed", { container }), "unpause"],
        rename: [container => msg("{container} was renamed", { container }), "rename NAME NEW_NAME"],
        oom: [container => msg("{container} ran out of memory", { container })],
        exec_create: [container => msg("{container} ran another command", { container }), "exec NAME COMMAND"],
        exec_start: [container => msg("{container} ran another command", { container }), "exec NAME COMMAND"],
        "health_status: healthy": [container => msg("{container} became healthy", { container })],
        "health_status: unhealthy": [container => msg("{container} became unhealthy", { container })],
    },
    image: {
        pull: [image => msg("{image} was pulled", { image }), "pull"],
        push: [image => msg("{image} was pushed", { image }), "push"],
        tag: [image => msg("{image} got a name", { image }), "tag NAME NEW_NAME"],
        untag: [image => msg("{image} lost a name", { image }), "rmi"],
        delete: [image => msg("{image} was removed", { image }), "rmi"],
        save: [image => msg("{image} was saved to a file", { image }), "save -o FILE NAME"],
        load: [image => msg("{image} was loaded from a file", { image }), "load -i FILE"],
    },
    network: {
        create: [network => msg("{network} was created", { network }), "network create"],
        connect: [network => msg("{network} got a container", { network }), "network connect NAME CONTAINER"],
        disconnect: [network => msg("{network} lost a container", { network }), "network disconnect NAME CONTAINER"],
        destroy: [network => msg("{network} was removed", { network }), "network rm"],
    },
    volume: {
        create: [volume => msg("{volume} was created", { volume }), "volume create"],
        mount: [volume => msg("{volume} was mounted", { volume })],
        unmount: [volume => msg("{volume} was unmounted", { volume })],
        destroy: [volume => msg("{volume} was removed", { volume }), "volume rm"],
    },
};

const SERVICE = "com.docker.compose.service";

function subjectOf(type: string, name: string | undefined): Message {
    if (type === "container") return name === undefined ? msg("a container") : msg("the container {name}", { name });
    if (type === "image") return name === undefined ? msg("an image") : msg("the image {name}", { name });
    if (type === "network") return name === undefined ? msg("a network") : msg("the network {name}", { name });
    if (type === "volume") return name === undefined ? msg("a volume") : msg("the volume {name}", { name });
    return name === undefined
        ? msg("a {type}", { type }, "Docker object")
        : msg("the {type} {name}", { type, name }, "Docker object");
}

/** A clause: "a container of the service web exited with exit code 137" */
export function eventInWords({ type, action, attributes = {} }: Happening): Message {
    const { name, image, exitCode, [SERVICE]: service, ...others } = attributes;
    let object = subjectOf(type, name);
    if (image !== undefined) object = msg("{object} from {image}", { object, image });
    if (service !== undefined) object = msg("{object} of the service {service}", { object, service });
    let event = doings[type]?.[action]?.[0](object) ?? msg('{object} reported "{action}"', { object, action });
    if (exitCode !== undefined) event = msg("{event} with exit code {code}", { event, code: exitCode });
    const rest = Object.entries(others).map(([key, value]) => `${key} ${value}`);
    return rest.length > 0 ? msg("{event} with {attributes}", { event, attributes: list(rest) }) : event;
}

const SEE_INSTRUCTIONS = msg("The step's instructions explain how to make that happen.");

/** `docker start` helps only if the container exists. */
function startAdvice(name: string | undefined, image: string | undefined): Message {
    if (name !== undefined)
        return msg("Run `docker start {name}`, or `docker run --name {name} {image}` if it does not exist yet.", {
            name,
            image: image ?? "IMAGE",
        });
    return image === undefined ? SEE_INSTRUCTIONS : msg("Run {command}.", { command: `\`docker run ${image}\`` });
}

/** How to make it happen. */
export function eventAdvice({ type, action, attributes = {} }: Happening): Message {
    const command = doings[type]?.[action]?.[1];
    if (command === undefined || command === "run") return SEE_INSTRUCTIONS;
    const { name, image, [SERVICE]: service } = attributes;
    if (command === "start" && service === undefined) return startAdvice(name, image);
    const typed = (name: string) =>
        `\`docker ${/\b(NAME|FILE)\b/.test(command) ? command.replace(/\bNAME\b/, name) : `${command} ${name}`}\``;
    return name === undefined && service !== undefined
        ? msg("`docker compose ps` shows the names of its containers. Run {command} with one of them.", {
              command: typed("NAME"),
          })
        : msg("Run {command}.", { command: typed(name ?? "NAME") });
}
