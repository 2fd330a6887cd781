import { msg, type Message } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import { STORAGE_FULL } from "../../../machine/errors";
import { megabytes, percent } from "../common/format";
import type { AwaitedPack } from "../packs/awaited-pack";
import type { SandboxState, Stall } from "../sandbox";

export type BootStage = Extract<SandboxState, { kind: "starting" }>["stage"];

/** The stages of the start, in order, as the student reads them. In a cold boot, "kernel" takes the place of the snapshot. */
const stages: readonly { stage: BootStage; words: Message }[] = [
    { stage: "emulator", words: msg("Loading the emulator") },
    { stage: "snapshot", words: msg("Loading the machine's memory") },
    { stage: "kernel", words: msg("Starting Linux") },
    { stage: "restore", words: msg("Resuming the machine") },
    { stage: "agent", words: msg("Connecting to the machine") },
    { stage: "files", words: msg("Copying your files") },
];

export interface BootLine {
    words: string;
    state: "done" | "now" | "next";
    detail: string;
}

/** "18.2 of 36.5 MB · 50 %", or as much as is known. "" once everything has arrived. */
export function amount(loaded: number, total: number): string {
    if (loaded === total) return "";
    if (total > 0)
        return t("{loaded, number, ::.0} of {total} · {percent}", {
            loaded: loaded / 1_000_000,
            total: megabytes(total),
            percent: percent(loaded / total),
        });
    return loaded > 0 ? megabytes(loaded) : "";
}

export function bootLines(state: SandboxState, native = false): BootLine[] {
    if (state.kind !== "starting") return [];
    const cold = state.stage === "kernel";
    const first = native ? stages.findIndex(({ stage }) => stage === "agent") : 0;
    const shown = stages
        .slice(first)
        .filter(({ stage }) => (cold ? stage !== "snapshot" && stage !== "restore" : stage !== "kernel"));
    const at = shown.findIndex(({ stage }) => stage === state.stage);
    return shown.map(({ words }, index) => ({
        words: translate(words),
        state: index < at ? "done" : index === at ? "now" : "next",
        detail: index === at ? amount(state.loaded, state.total) : "",
    }));
}

/** In the place of those, while the VM waits for a build on the server. */
export function buildLines(wait: AwaitedPack): BootLine[] {
    if (wait.state !== "building") return [];
    return (wait.steps ?? [{ words: wait.progress, state: "now" as const }]).map(step => ({
        ...step,
        words: translate(step.words),
        detail: "",
    }));
}

export const buildSentence = ({ state, title }: AwaitedPack): string =>
    state === "building" ? t("Waiting for {pack}", { pack: title }) : t("The VM has not started");

/** The machine is paused until a piece of its disk arrives. */
export const stallWords = ({ error }: Stall): string =>
    error.code === STORAGE_FULL ? t("Waiting for free storage") : t("Waiting for the network");

/** One line for the status bar. */
export function bootSentence(state: SandboxState): string {
    switch (state.kind) {
        case "starting": {
            const words = translate(stages.find(({ stage }) => stage === state.stage)?.words ?? msg("Starting"));
            const detail = amount(state.loaded, state.total);
            return detail ? `${words} · ${detail}` : words;
        }
        case "ready":
            return state.docker ? t("Engine ready") : t("Docker engine is starting");
        case "failed":
            return t("The machine has stopped");
    }
}
