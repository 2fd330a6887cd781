/** Criteria that axe does not measure. Each function runs in the page, and returns its faults. */

/** WCAG 2.5.8: axe skips buttons outside the tab order. */
export function smallTargets(): string[] {
    return [...document.querySelectorAll<HTMLElement>('button[tabindex="-1"]')]
        .filter(button => button.checkVisibility() && Math.min(button.offsetWidth, button.offsetHeight) < 24)
        .map(button => `under 24 px: ${button.outerHTML.slice(0, 200)}`);
}

/** WCAG 1.4.11: the borders of fields, the dividers' grips and the pictures' lines, against what is behind them. */
export function faintLines(): string[] {
    const lines: [selector: string, property: string, pseudo?: string][] = [
        [":is(input, select, textarea):enabled:not(.visually-hidden, .monaco-editor *)", "border-bottom-color"],
        [".divider", "background-color", "::before"],
        [".svelte-flow :is(.card, .pill)", "box-shadow"],
        [".svelte-flow__edge path, .link line:not(.reach), line.lane", "stroke"],
    ];
    const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true })!;
    function luminanceAfter(colors: string[]): number {
        for (const color of colors) {
            canvas.fillStyle = color;
            canvas.fillRect(0, 0, 1, 1);
        }
        const [red, green, blue] = [...canvas.getImageData(0, 0, 1, 1).data]
            .map(byte => byte / 255)
            .map(part => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
        return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
    }
    const backgrounds = (element: Element | null): string[] =>
        element ? [...backgrounds(element.parentElement), getComputedStyle(element).backgroundColor] : ["white"];

    return lines.flatMap(([selector, property, pseudo]) =>
        [...document.querySelectorAll(selector)].flatMap(element => {
            const color = /\w+\(.*?\)/.exec(getComputedStyle(element, pseudo).getPropertyValue(property))?.[0];
            if (!color || !element.checkVisibility({ opacityProperty: true })) return [];
            const pair = [luminanceAfter(backgrounds(element.parentElement)), luminanceAfter([color])];
            const ratio = (Math.max(...pair) + 0.05) / (Math.min(...pair) + 0.05);
            return ratio < 3 ? [`contrast ${ratio.toFixed(1)}: ${element.outerHTML.slice(0, 200)}`] : [];
        }),
    );
}

/** WCAG 1.4.12: text that its wider spacing clips, unless an ellipsis shows it. The editor and terminal are left out. */
export function clippedBySpacing(): string[] {
    function isClipped(text: Node, overflow: "overflowX" | "overflowY", side: "right" | "bottom"): boolean {
        const range = new Range();
        let end = -Infinity;
        // word by word, because spaces may hang over a line's end
        for (const word of text.textContent!.matchAll(/\S+/g)) {
            range.setStart(text, word.index);
            range.setEnd(text, word.index + word[0].length);
            end = Math.max(end, range.getBoundingClientRect()[side]);
        }
        for (let box = text.parentElement; box; box = box.parentElement) {
            const style = getComputedStyle(box);
            if (style[overflow] === "visible") continue;
            const hasEllipsis = side === "right" ? style.textOverflow === "ellipsis" : style.webkitLineClamp !== "none";
            const pans = box.matches(".svelte-flow");
            if (hasEllipsis || pans || /auto|scroll/.test(style[overflow])) return false;
            if (end > box.getBoundingClientRect()[side] + 2) return true;
        }
        return false;
    }
    const isLost = (text: Node): boolean =>
        isClipped(text, "overflowX", "right") || isClipped(text, "overflowY", "bottom");
    const whole = [...document.querySelectorAll("body :not(.monaco-editor *, .xterm *)")]
        .filter(element => element.checkVisibility({ visibilityProperty: true }))
        .flatMap(element => [...element.childNodes])
        .filter(node => node instanceof Text && node.data.trim() !== "" && !isLost(node));

    const spacing = new CSSStyleSheet();
    spacing.replaceSync(`
        * { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important }
        p { margin-bottom: 2em !important }`);
    document.adoptedStyleSheets.push(spacing);
    const lost = whole.filter(isLost);
    document.adoptedStyleSheets.pop();
    return lost.map(text => `clipped by text spacing: ${text.parentElement!.outerHTML.slice(0, 200)}`);
}
