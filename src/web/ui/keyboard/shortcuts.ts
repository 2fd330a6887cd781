import { msg, type Message } from "../../../shared/i18n/message";

/** Keyboard shortcuts for the help dialog. Keyboard.svelte handles the page's own keys. */
export interface Shortcut {
    keys: string[];
    does: Message;
}

export const shortcuts: readonly { title: Message; list: readonly Shortcut[] }[] = [
    {
        title: msg("Everywhere"),
        list: [
            { keys: ["F1"], does: msg("Open this help") },
            { keys: ["/"], does: msg("Search the lessons") },
            { keys: ["Alt", "1"], does: msg("Go to the lesson") },
            { keys: ["Alt", "2"], does: msg("Go to the editor") },
            { keys: ["Alt", "3"], does: msg("Go to the terminal") },
            { keys: ["Alt", "4"], does: msg("Go to the preview") },
            { keys: ["Alt", "5"], does: msg("Go to the network panel") },
            { keys: ["Alt", "6"], does: msg("Go to the cluster panel") },
            { keys: ["Alt", "7"], does: msg("Go to the Inspector") },
            {
                keys: ["F6"],
                does: msg("Go to the next pane, also from the editor and the terminal, which use Tab themselves"),
            },
            { keys: ["Shift", "F6"], does: msg("Go to the previous pane") },
            { keys: ["Alt", "Enter"], does: msg("Check the current step") },
            { keys: ["← ↑ → ↓"], does: msg("On a divider: resize the panes") },
        ],
    },
    {
        title: msg("Editor"),
        list: [
            { keys: ["Ctrl", "S"], does: msg("Save now (files are also saved automatically)") },
            { keys: ["Ctrl", "Space"], does: msg("Show suggestions") },
            { keys: ["Ctrl", "F"], does: msg("Find") },
            { keys: ["Ctrl", "H"], does: msg("Find and replace") },
            { keys: ["Ctrl", "D"], does: msg("Add the next occurrence to the selection") },
            { keys: ["F2"], does: msg("Rename a word in the whole file") },
            { keys: ["Shift", "Alt", "F"], does: msg("Format the file") },
            { keys: ["F8"], does: msg("Go to the next problem") },
            { keys: ["Ctrl", "/"], does: msg("Comment or uncomment lines") },
            { keys: ["Delete"], does: msg("On a tab: close the file") },
            { keys: ["Ctrl", "M"], does: msg("Make Tab move the focus instead of indenting") },
            {
                keys: ["Ctrl", "+"],
                does: msg("Larger text in editor and terminal; Ctrl and − smaller, Ctrl and 0 as before"),
            },
        ],
    },
    {
        title: msg("Files"),
        list: [
            { keys: ["Enter"], does: msg("Open", undefined, "button") },
            { keys: ["F2"], does: msg("Rename") },
            { keys: ["Delete"], does: msg("Delete (you can undo it)") },
        ],
    },
    {
        title: msg("Terminal"),
        list: [
            { keys: ["Ctrl", "C"], does: msg("Interrupt the process") },
            { keys: ["Ctrl", "Shift", "C"], does: msg("Copy", undefined, "button") },
            { keys: ["Ctrl", "Shift", "V"], does: msg("Paste; the right mouse button offers both") },
            { keys: ["Ctrl", "Shift", "F"], does: msg("Find") },
            { keys: ["Delete"], does: msg("On a tab: close the terminal") },
        ],
    },
];
