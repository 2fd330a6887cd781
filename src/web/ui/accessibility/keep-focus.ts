/**
 * A button that is disabled or removed drops the focus: its outline is gone, and a screen reader may start again at the
 * top. If a key pressed it and no component moves the focus, the nearest element around it stands in. If only the page is
 * left, as after the last message, the focus returns to where it came from.
 */
let standIn: HTMLElement | undefined;
let cameFrom: EventTarget | null = null;

/** Whether a component may move the focus without taking it from something that the user chose. */
export const isFocusFree = (): boolean =>
    document.activeElement === document.body || document.activeElement === standIn;

/** Call once. It lasts as long as the page. */
export function keepFocus(): void {
    document.addEventListener("focusin", ({ relatedTarget }) => (cameFrom = relatedTarget));
    document.addEventListener(
        "click",
        ({ target, detail: clicks }) => {
            if (clicks === 0 && target instanceof HTMLButtonElement && target === document.activeElement) watch(target);
        },
        { capture: true },
    );
}

function watch(button: HTMLButtonElement): void {
    const around: HTMLElement[] = [];
    for (let one = button.parentElement; one?.matches("body > * *, dialog"); one = one.parentElement) around.push(one);
    const observer = new MutationObserver(() => {
        const isGone = button.disabled || !button.isConnected;
        if (isGone || document.activeElement !== button) observer.disconnect();
        if (!isGone) return;
        // a frame later, so that components go first
        requestAnimationFrame(() => {
            const isLost = document.activeElement === button ? button.disabled : isFocusFree();
            if (!isLost) return;
            const nearest = around.find(one => one.offsetHeight > 0);
            if (nearest) focusInstead(nearest);
            else if (cameFrom instanceof HTMLElement) cameFrom.focus();
        });
    });
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["disabled"] });
}

function focusInstead(element: HTMLElement): void {
    if (!element.hasAttribute("tabindex")) {
        element.tabIndex = -1;
        element.addEventListener("blur", () => element.removeAttribute("tabindex"), { once: true });
    }
    standIn = element;
    element.focus({ preventScroll: true });
}
