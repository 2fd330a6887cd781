/**
 * Only a header can forbid framing, and a static host may send none. So in a frame the page does not start: another site
 * could lay its own content over it, and have the student click what they cannot see.
 */

export const isFramed = (): boolean => window.top !== window.self;

export function offerOwnTab(): void {
    const link = Object.assign(document.createElement("a"), {
        href: location.href,
        target: "_blank",
        rel: "noopener",
        textContent: "Open Drydock in a new tab",
    });
    const text = document.createElement("p");
    text.append("Drydock does not run inside another page. ", link);
    text.style.cssText = "margin: 2rem; font: 1rem system-ui, sans-serif";
    document.body.replaceChildren(text);
}
