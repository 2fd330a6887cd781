/** What a Run button does: it chooses the terminal, types the command there, and takes the keyboard along. */
import type { Workbench } from "../workbench.svelte";
import { namesTerminals } from "../terminal/places";

export interface RunOptions {
    terminal?: number | undefined;
    interrupt?: boolean;
}

/** After a tap, the focus would raise the on-screen keyboard over the output. */
const wasTapped = (): boolean =>
    matchMedia("(pointer: coarse)").matches && !document.querySelector("button:focus-visible");

/** Shows the terminal that a command is for, and returns its number. */
export function turnToTerminal(workbench: Workbench, named?: number): number {
    const tab = workbench.terminals.show(named ?? (namesTerminals(workbench.lesson.lesson) ? 1 : undefined));
    // With the focus on the button, the next command that the student types would press it again.
    if (!wasTapped()) void workbench.focusPane("terminal");
    return tab.number;
}

export function pressRun(
    workbench: Workbench,
    command: string,
    { terminal, interrupt = false }: RunOptions = {},
): void {
    workbench.proseActions.run(command, { terminal: turnToTerminal(workbench, terminal), interrupt });
}
