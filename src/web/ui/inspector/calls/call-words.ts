import { msg, type Message } from "../../../../shared/i18n/message";
import { t, translate } from "../../../../shared/i18n/translate";
import type { EngineCall } from "../../../../sandbox/inspector/calls";

/** Method, path without version and query, and what the call is for; `name` is the part in brackets. The first that fits counts. */
const purposes: readonly (readonly [RegExp, (name: string) => string])[] = [
    [/^\w+ \/_ping$/, () => t("Is the engine there, and which version of the API does it speak?")],
    [/^POST \/containers\/create$/, () => t("Create a container")],
    [/^GET \/containers\/json$/, () => t("List containers")],
    [/^POST \/containers\/prune$/, () => t("Remove all stopped containers")],
    [/^GET \/containers\/([^/]+)\/json$/, name => t("Describe the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/start$/, name => t("Start the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/stop$/, name => t("Stop the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/restart$/, name => t("Restart the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/kill$/, name => t("Send a signal to the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/pause$/, name => t("Pause the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/unpause$/, name => t("Resume the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/rename$/, name => t("Rename the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/update$/, name => t("Change the limits of the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/wait$/, name => t("Wait for the container {name}, and get its exit code", { name })],
    [
        /^POST \/containers\/([^/]+)\/attach$/,
        name => t("Connect to the output and input of the container {name}", { name }),
    ],
    [/^POST \/containers\/([^/]+)\/resize$/, name => t("Resize the terminal of the container {name}", { name })],
    [/^GET \/containers\/([^/]+)\/logs$/, name => t("Read the log of the container {name}", { name })],
    [/^GET \/containers\/([^/]+)\/stats$/, name => t("Get the resource usage of the container {name}", { name })],
    [/^GET \/containers\/([^/]+)\/top$/, name => t("List the processes of the container {name}", { name })],
    [
        /^GET \/containers\/([^/]+)\/changes$/,
        name => t("List the files that the container {name} has changed", { name }),
    ],
    [/^GET \/containers\/([^/]+)\/export$/, name => t("Export the files of the container {name}", { name })],
    [/^\w+ \/containers\/([^/]+)\/archive$/, name => t("Copy files from or to the container {name}", { name })],
    [/^DELETE \/containers\/([^/]+)$/, name => t("Remove the container {name}", { name })],
    [/^POST \/containers\/([^/]+)\/exec$/, name => t("Prepare a command in the container {name}", { name })],
    [/^POST \/exec\/[^/]+\/start$/, () => t("Run the prepared command, and connect to it")],
    [/^POST \/exec\/[^/]+\/resize$/, () => t("Resize the command's terminal")],
    [/^GET \/exec\/[^/]+\/json$/, () => t("Get the command's exit code")],
    [/^POST \/images\/create$/, () => t("Pull an image")],
    [/^GET \/images\/json$/, () => t("List images")],
    [/^GET \/images\/search$/, () => t("Search Docker Hub")],
    [/^POST \/images\/prune$/, () => t("Remove unused images")],
    [/^POST \/images\/load$/, () => t("Load images from an archive")],
    [/^GET \/images\/get$/, () => t("Save images as an archive")],
    [/^GET \/images\/(.+)\/json$/, name => t("Describe the image {name}", { name })],
    [/^GET \/images\/(.+)\/history$/, name => t("List the layers of the image {name}", { name })],
    [/^POST \/images\/(.+)\/push$/, name => t("Push the image {name}", { name })],
    [/^POST \/images\/(.+)\/tag$/, name => t("Give the image {name} another name", { name })],
    [/^GET \/images\/(.+)\/get$/, name => t("Save the image {name} as an archive", { name })],
    [/^DELETE \/images\/(.+)$/, name => t("Remove the image {name}", { name })],
    [/^GET \/distribution\/(.+)\/json$/, name => t("Ask the registry about the image {name}", { name })],
    [/^POST \/commit$/, () => t("Create an image from a container")],
    [/^POST \/build$/, () => t("Build an image: send the build context and stream the output")],
    [/^POST \/build\/prune$/, () => t("Remove the build cache")],
    [/^POST \/session$/, () => t("Let BuildKit ask for the folder's files while it builds")],
    [/^POST \/grpc$/, () => t("Talk to BuildKit, which builds images")],
    [/^POST \/auth$/, () => t("Check a user name and password with the registry")],
    [/^GET \/networks$/, () => t("List networks")],
    [/^POST \/networks\/create$/, () => t("Create a network")],
    [/^POST \/networks\/prune$/, () => t("Remove unused networks")],
    [/^POST \/networks\/([^/]+)\/connect$/, name => t("Connect a container to the network {name}", { name })],
    [/^POST \/networks\/([^/]+)\/disconnect$/, name => t("Disconnect a container from the network {name}", { name })],
    [/^GET \/networks\/([^/]+)$/, name => t("Describe the network {name}", { name })],
    [/^DELETE \/networks\/([^/]+)$/, name => t("Remove the network {name}", { name })],
    [/^GET \/volumes$/, () => t("List volumes")],
    [/^POST \/volumes\/create$/, () => t("Create a volume")],
    [/^POST \/volumes\/prune$/, () => t("Remove unused volumes")],
    [/^GET \/volumes\/([^/]+)$/, name => t("Describe the volume {name}", { name })],
    [/^DELETE \/volumes\/([^/]+)$/, name => t("Remove the volume {name}", { name })],
    [/^GET \/events$/, () => t("Stream the engine's events")],
    [/^GET \/info$/, () => t("Describe the engine")],
    [/^GET \/version$/, () => t("Which version is the engine?")],
    [/^GET \/system\/df$/, () => t("How much space do images, containers and volumes take?")],
    [/^POST \/swarm\/init$/, () => t("Start a new swarm on this machine")],
    [/^POST \/swarm\/join$/, () => t("Join a swarm")],
    [/^POST \/swarm\/leave$/, () => t("Leave the swarm")],
    [/^GET \/services$/, () => t("List services")],
    [/^GET \/tasks$/, () => t("List tasks")],
    [/^GET \/nodes$/, () => t("List nodes")],
    [/^GET \/secrets$/, () => t("List secrets")],
    [/^GET \/configs$/, () => t("List configs")],
    [/^GET \/plugins$/, () => t("List plugins")],
    [/^POST \/services\/create$/, () => t("Create a service")],
    [/^POST \/secrets\/create$/, () => t("Create a secret")],
    [/^POST \/configs\/create$/, () => t("Create a config")],
    [/^GET \/services\/([^/]+)$/, name => t("Describe the service {name}", { name })],
    [/^GET \/tasks\/([^/]+)$/, name => t("Describe the task {name}", { name })],
    [/^GET \/nodes\/([^/]+)$/, name => t("Describe the node {name}", { name })],
    [/^GET \/secrets\/([^/]+)$/, name => t("Describe the secret {name}", { name })],
    [/^GET \/configs\/([^/]+)$/, name => t("Describe the config {name}", { name })],
    [/^POST \/services\/([^/]+)\/update$/, name => t("Change the service {name}", { name })],
    [/^POST \/nodes\/([^/]+)\/update$/, name => t("Change the node {name}", { name })],
    [/^POST \/secrets\/([^/]+)\/update$/, name => t("Change the secret {name}", { name })],
    [/^POST \/configs\/([^/]+)\/update$/, name => t("Change the config {name}", { name })],
    [/^DELETE \/services\/([^/]+)$/, name => t("Remove the service {name}", { name })],
    [/^DELETE \/nodes\/([^/]+)$/, name => t("Remove the node {name}", { name })],
    [/^DELETE \/secrets\/([^/]+)$/, name => t("Remove the secret {name}", { name })],
    [/^DELETE \/configs\/([^/]+)$/, name => t("Remove the config {name}", { name })],
];

/** An id as docker prints it. */
const short = (name: string): string =>
    /^(sha256:)?[0-9a-f]{64}$/.test(name) ? name.replace("sha256:", "").slice(0, 12) : name;

/** The path as people say it: "/containers/create?name=web". */
export const plainPath = (path: string): string => decoded(path.replace(/^\/v[\d.]+(?=\/)/, ""));

function decoded(text: string): string {
    try {
        return decodeURIComponent(text);
    } catch {
        return text; // the engine will refuse it
    }
}

/** What the call is for; undefined if we do not know it. */
export function purposeOf({ method, path }: Pick<EngineCall, "method" | "path">): string | undefined {
    const asked = `${method} ${plainPath(path.replace(/\?.*/s, ""))}`;
    for (const [pattern, words] of purposes) {
        const found = pattern.exec(asked);
        if (found) return words(short(found[1] ?? ""));
    }
    return undefined;
}

export function answerWords({ status, state, raw }: Pick<EngineCall, "status" | "state" | "raw">): string {
    if (status === undefined) return state === "open" ? t("no response yet") : t("no response");
    if (raw) return t("{status}, then a stream of bytes", { status });
    return translate(statusWords[status] ?? String(status));
}

const statusWords: Record<number, Message> = {
    200: msg("200 OK"),
    201: msg("201 created"),
    204: msg("204 done"),
    304: msg("304 already so"),
    400: msg("400 wrong request"),
    401: msg("401 not logged in"),
    403: msg("403 not allowed"),
    404: msg("404 not found"),
    409: msg("409 conflict"),
    500: msg("500 the engine failed"),
    503: msg("503 not available"),
};
