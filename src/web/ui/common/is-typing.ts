/** Whether a key pressed there writes something. The code editor's element has an edit context of its own in place of a text field. */
export const isTyping = (target: EventTarget | null): boolean =>
    target instanceof HTMLElement &&
    (target.isContentEditable ||
        /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName) ||
        ("editContext" in target && target.editContext !== null));
