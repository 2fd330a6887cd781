/** Turns a recipe's settings into those of OCI's image configuration, and into the lines that `docker history` shows. */
import type { RuntimeSettings } from "../formats/oci-folder";
import { PATH, type ImageSettings } from "../recipes/recipe";

const setOf = (names: readonly string[]): Record<string, object> => Object.fromEntries(names.map(name => [name, {}]));

const portsOf = ({ ports = [] }: ImageSettings): string[] =>
    ports.map(port => (typeof port === "number" ? `${port}/tcp` : port));

const assignments = (values: Readonly<Record<string, string>> = {}): string[] =>
    Object.entries(values).map(([name, value]) => `${name}=${value}`);

export function runtimeSettings(own: ImageSettings, parent: RuntimeSettings = {}): RuntimeSettings {
    const environment = [...(parent.Env ?? [`PATH=${PATH}`]), ...assignments(own.env)];
    return {
        Labels: { ...parent.Labels, ...own.labels, "org.opencontainers.image.description": own.description },
        Env: [...new Map(environment.map(entry => [entry.split("=")[0], entry])).values()],
        User: own.user ?? parent.User,
        WorkingDir: own.workdir ?? parent.WorkingDir,
        Volumes: own.volumes ? { ...parent.Volumes, ...setOf(own.volumes) } : parent.Volumes,
        ExposedPorts: own.ports ? { ...parent.ExposedPorts, ...setOf(portsOf(own)) } : parent.ExposedPorts,
        StopSignal: own.stopSignal ?? parent.StopSignal,
        Entrypoint: own.entrypoint ?? parent.Entrypoint,
        // the parent's command was meant for the parent's entrypoint
        Cmd: own.cmd ?? (own.entrypoint ? undefined : parent.Cmd),
    };
}

export function instructionsOf(own: ImageSettings): string[] {
    const values = {
        ENV: assignments(own.env).join(" "),
        USER: own.user,
        WORKDIR: own.workdir,
        VOLUME: own.volumes?.join(" "),
        EXPOSE: portsOf(own).join(" "),
        STOPSIGNAL: own.stopSignal,
        ENTRYPOINT: JSON.stringify(own.entrypoint),
        CMD: JSON.stringify(own.cmd),
    };
    return Object.entries(values).flatMap(([keyword, value]) => (value ? `${keyword} ${value}` : []));
}
