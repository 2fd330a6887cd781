/**
 * What the build runs to learn which code to link. They are what students do, but not the benchmark's commands or
 * programs: a module must help with work that it has not seen.
 */
import type { ClusterSetup } from "../../../../course/format/cluster-setup/definition";

export interface Workload {
    name: string;
    /** The repositories of the lessons that fetch it after the prompt. Otherwise it is fetched when its programs run. */
    images: string[];
    /** What it needs. A site has the module if it has the first. */
    packs: string[];
    /** Is set up before the commands. */
    cluster?: ClusterSetup;
    /** By path below the folder in which the commands run. */
    files: Record<string, string>;
    /** Typed in a terminal, where programs draw their progress. */
    commands: string[];
}

export const times = (count: number, command: string): string =>
    `(for n in $(seq ${count}); do ${command} || exit; done)`;

export const awaitSuccess = (command: string): string => `timeout 300 sh -c 'until ${command}; do sleep 0.5; done'`;
