/** What the element and the Run buttons are made of. They live in shadow roots, out of reach of the page's styles. */
import { PROBE_STYLE } from "./host-theme";

/** The colours are those of src/web/ui/theme/tokens.css. */
const COMMON_STYLE = `${PROBE_STYLE}
[hidden]{display:none!important}
[data-theme=light]{color-scheme:light;--paper:#fff;--chrome:#f6f7f9;--line:#c4c9d3;--ink:#1a1e26;--accent:#2850d8;--on-accent:#fff}
[data-theme=dark]{color-scheme:dark;--paper:#16191f;--chrome:#1b1f26;--line:#3d4553;--ink:#e5e8ed;--accent:#8ea8ff;--on-accent:#0d1433}
[data-theme]{font:14px/1.4 system-ui,sans-serif;color:var(--ink);text-align:left;text-transform:none;text-shadow:none}
button{font:inherit;min-height:26px;padding:2px 12px;border:1px solid var(--line);border-radius:5px;background:var(--paper);color:inherit;cursor:pointer}
button.primary{border-color:var(--accent);background:var(--accent);color:var(--on-accent);font-weight:600}
:focus-visible{outline:2px solid var(--accent);outline-offset:1px}`;

/** A constructed sheet, which a host page's Content-Security-Policy does not block as it would a style element. */
export function styleSheet(own: string): CSSStyleSheet {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(COMMON_STYLE + own);
    return sheet;
}

export function element<Tag extends keyof HTMLElementTagNameMap>(
    tag: Tag,
    properties: Partial<HTMLElementTagNameMap[Tag]>,
    ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
    const made = Object.assign(document.createElement(tag), properties);
    made.append(...children);
    return made;
}

/** A click leaves the focus, and so the slide keys, where they were. With the keyboard, Space presses only the button. */
export function button(label: string, onclick: () => void, className = ""): HTMLButtonElement {
    return element(
        "button",
        {
            type: "button",
            className,
            onclick,
            onmousedown: event => event.preventDefault(),
            onkeydown: event => {
                if (event.key === " " || event.key === "Enter") event.stopPropagation();
            },
        },
        label,
    );
}
