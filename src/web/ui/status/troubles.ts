/** What the machine and the workspace have to say of themselves, as notices. */
import { translateError, type DrydockError } from "../../../shared/errors";
import type { Stop } from "../../../shared/async/lifetime";
import { t, translate } from "../../../shared/i18n/translate";
import { STORAGE_FULL, unknownInstruction } from "../../../machine/errors";
import type { Workspace } from "../../../course/workspace/workspace";
import type { NoticeAction, Notices } from "../common/notices.svelte";
import type { Network, Sandbox, SandboxState } from "../sandbox";

function showProblem(notices: Pick<Notices, "problem">, error: DrydockError, ...action: [NoticeAction?]): void {
    const { message, advice } = translateError(error);
    notices.problem(message, advice, ...action);
}

/**
 * Says why a machine started without the snapshot, or without what was kept; once for each machine. `repeat`: what can
 * be offered instead of a kept machine.
 */
export function tellFallback(
    sandbox: Pick<Sandbox, "state" | "subscribe">,
    notices: Pick<Notices, "say" | "problem">,
    repeat: () => NoticeAction | undefined = () => undefined,
): Stop {
    let told: DrydockError | undefined;
    const tell = (state: SandboxState) => {
        if (state.kind !== "ready" || !state.fallback || state.fallback === told) return;
        told = state.fallback;
        if (told.code === "vm.memory-differs")
            notices.say(
                t("This machine has more memory than the snapshot, so it booted without it, which takes longer."),
            );
        else if (told.code.startsWith("point.")) showProblem(notices, told, repeat());
        else
            notices.problem(
                t("The machine booted without its snapshot, which takes longer: {reason}", {
                    reason: told.texts.message,
                }),
                translate(told.texts.advice),
            );
    };
    tell(sandbox.state);
    return sandbox.subscribe(tell);
}

/** Says why the Docker engine is starting again. */
export function tellEngineEnd(sandbox: Pick<Sandbox, "state" | "subscribe">, notices: Pick<Notices, "problem">): Stop {
    let told: DrydockError | undefined;
    return sandbox.subscribe(state => {
        const ended = state.kind === "ready" ? state.engineEnded : undefined;
        if (ended && ended !== told) showProblem(notices, ended);
        told = ended;
    });
}

/** The status line has no room for what to do about it. */
export function reportFullStorage(
    { stall }: Pick<Sandbox, "stall">,
    notices: Pick<Notices, "problem">,
    action: NoticeAction,
): Stop {
    return stall.subscribe(stalled => {
        if (stalled?.error.code === STORAGE_FULL) showProblem(notices, stalled.error, action);
    });
}

/** Names each instruction that a program has run and the CPU lacks. */
export function reportUnknownInstructions(
    sandbox: Pick<Sandbox, "state" | "subscribe">,
    notices: Pick<Notices, "problem">,
): Stop {
    let last: string | undefined;
    const report = (state: SandboxState) => {
        const instruction = state.kind === "ready" ? state.unknownInstruction : undefined;
        if (instruction !== undefined && instruction !== last) showProblem(notices, unknownInstruction(instruction));
        last = instruction;
    };
    report(sandbox.state);
    return sandbox.subscribe(report);
}

/** Offers a fresh machine when a resumed one is too old for a pull or an install. */
export function reportOutdatedVm(
    { outdatedVm }: Network,
    notices: Pick<Notices, "problem">,
    restart: () => void,
): Stop {
    const stop = outdatedVm?.subscribe(error => {
        if (error) showProblem(notices, error, { label: t("Restart"), run: restart });
    });
    return () => stop?.();
}

/** `choose`: gives what opens the choice of memory, if there is one. */
export function offerMoreMemory(
    { outOfMemory }: Pick<Sandbox, "outOfMemory">,
    notices: Pick<Notices, "problem">,
    choose: () => (() => void) | undefined,
): Stop {
    const stop = outOfMemory?.listen(() => {
        const run = choose();
        notices.problem(
            t("The machine ran out of memory, so a program was killed."),
            run
                ? t("Stop the containers that you do not need, or give the machine up to 2 GB.")
                : t("Stop the containers that you do not need."),
            run && { label: t("More memory"), run },
        );
    });
    return () => stop?.();
}

/** Shows what the workspace could not store. */
export function tellNotStored(workspace: Pick<Workspace, "notices">, notices: Pick<Notices, "problem">): Stop {
    const tell = (errors: readonly DrydockError[]) => {
        for (const error of errors) showProblem(notices, error);
    };
    tell(workspace.notices.state);
    return workspace.notices.subscribe(tell);
}
