/** What students do with either cluster. Each action resolves when its result has been seen, and rejects otherwise. */
import { expect } from "vitest";
import { PATIENCE, type PlaygroundMachine } from "./playground-machine";

export interface App {
    name: string;
    /** Published. */
    port: number;
}

export const WEB: App = { name: "web", port: 30080 };
export const LATER: App = { name: "later", port: 30081 };

/** What an app's containers run, with `sh -c`. */
export const serverOf = ({ name }: App): string => `echo ${name} $VERSION >/tmp/index.html; exec httpd -f -h /tmp`;

export interface Orchestrator {
    nodesAreReady(): Promise<void>;
    /** With VERSION=1. */
    create(app: App, replicas: number): Promise<void>;
    scale(app: App, replicas: number): Promise<void>;
    update(app: App, version: number): Promise<void>;
    /** Removes all apps. */
    clear(): Promise<void>;
    /** Text that changes when a component of the cluster exits. */
    components(): Promise<string>;
}

export async function answers({ sh }: PlaygroundMachine, { name, port }: App, version = 1): Promise<void> {
    await expect.poll(() => sh(`curl -sSf -m 10 127.0.0.1:${port}`), PATIENCE).toBe(`${name} ${version}`);
}

/** After a disturbance during which `WEB` ran. A node's state may be an old report, which the new app rules out. */
export async function stillWorks(machine: PlaygroundMachine, cluster: Orchestrator): Promise<void> {
    await cluster.nodesAreReady();
    await answers(machine, WEB);
    await cluster.create(LATER, 3);
    await answers(machine, LATER);
    await answers(machine, WEB);
    await cluster.nodesAreReady();
}
