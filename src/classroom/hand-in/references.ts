/**
 * Students paste ids and generated names into commands (`docker rm 3fa2`, `docker logs happy_turing`), and both differ
 * in another VM. So a recording describes the object that such a word means, and a replay looks for that description.
 */
import type { ContainerSummary, Docker } from "../../machine/docker/docker";
import type { Reference } from "./recording";

export interface DockerLists {
    containers: Pick<Docker["containers"], "list">;
    images: Pick<Docker["images"], "list">;
    networks: Pick<Docker["networks"], "list">;
}

interface DockerObject {
    /** The same in every VM with the same history. */
    description: string;
    id: string;
    name?: string;
}

const GENERATED_NAME = /^[a-z]+_[a-z]+\d?$/;
const WORD = /(?<![\w.-])(?:[0-9a-f]{1,64}|[a-z]{1,30}_[a-z]{1,30}\d?)(?![\w.-])/g;

/** A shorter word may be any number, so it counts only where Docker expects an object. */
const CERTAIN_LENGTH = 4;
const AFTER_VERB =
    /\bdocker +(?:(?:container|image|network) +)?(?:(?:rm|rmi|stop|start|restart|kill|pause|unpause|inspect|logs)(?: +[\w-]+)*|(?:exec|attach|rename|tag|port|top)(?: +-\w+)*) +$/;
const AFTER_NUMERIC_OPTION = / (?:-[tns]|--(?:time|timeout|tail|signal)) +$/;

function mayRefer(word: string, at: number, command: string): boolean {
    if (word.length >= CERTAIN_LENGTH) return true;
    const before = command.slice(Math.max(0, at - 200), at);
    return AFTER_VERB.test(before) && !AFTER_NUMERIC_OPTION.test(before);
}

/** Asks the engine only if the command has a word that looks like an id or a generated name. */
export async function referencesIn(command: string, docker: DockerLists): Promise<Reference[]> {
    const found = [...command.matchAll(WORD)].filter(({ 0: word, index }) => mayRefer(word, index, command));
    // a port is no reason to ask while the student waits for their command
    const words = [
        ...new Set(found.filter(({ 0: word, index }) => !isPort(word, index, command)).map(([word]) => word)),
    ];
    if (words.length === 0) return [];
    const objects = await objectsIn(docker);
    return words.slice(0, 100).flatMap(word => {
        const meant = objects.find(({ id, name }) => name === word || id.startsWith(word));
        return meant ? [{ word, object: meant.description }] : [];
    });
}

const isPort = (word: string, at: number, command: string): boolean =>
    /^\d{1,5}$/.test(word) && (command[at - 1] === ":" || /^:\d/.test(command.slice(at + word.length)));

/** The command with this VM's ids and names. A word whose object is not here stays. */
export async function resolveReferences(
    command: string,
    references: readonly Reference[],
    docker: DockerLists,
): Promise<string> {
    if (references.length === 0) return command;
    const objects = await objectsIn(docker);
    return command.replace(WORD, (word: string, at: number) => {
        const wanted = references.find(reference => reference.word === word)?.object;
        const meant = objects.find(({ description }) => description === wanted);
        if (!meant || !mayRefer(word, at, command) || objects.some(({ name }) => name === word)) return word;
        return GENERATED_NAME.test(word) ? (meant.name ?? word) : meant.id.slice(0, Math.max(12, word.length));
    });
}

async function objectsIn(docker: DockerLists): Promise<DockerObject[]> {
    const [containers, images, networks] = await Promise.all([
        docker.containers.list({ all: true }),
        docker.images.list(),
        docker.networks.list(),
    ]);
    // The engine lists the newest first. Counting from there is not thrown off by what earlier lessons left in the VM.
    const counts = new Map<string, number>();
    const numbered = (kind: string): string => {
        counts.set(kind, (counts.get(kind) ?? 0) + 1);
        return `${kind} #${counts.get(kind)}`;
    };
    const describe = ({ names: [name = ""], image }: ContainerSummary): string =>
        GENERATED_NAME.test(name)
            ? numbered(`container of ${/^(sha256:)?[0-9a-f]+$/.test(image) ? "an id" : image}`)
            : `container ${name}`;
    return [
        ...containers.flatMap(container => {
            const description = describe(container);
            const volumes = container.mounts.flatMap(({ name, destination }) =>
                name?.length === 64 ? [{ description: `volume at ${destination} of ${description}`, id: name }] : [],
            );
            return [{ description, id: container.id, name: container.names[0] }, ...volumes];
        }),
        ...images.map(({ id, tags }) => ({
            description: tags.length > 0 ? `image ${tags.toSorted()[0]}` : numbered("untagged image"),
            id: id.replace(/^sha256:/, ""),
        })),
        ...networks.map(({ id, name }) => ({ description: `network ${name}`, id })),
    ];
}
