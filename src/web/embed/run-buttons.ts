/** Gives the host page's code blocks buttons that share one sandbox. */
import { msg } from "../../shared/i18n/message";
import type { DrydockSandbox, SandboxError } from "./api";
import { button, element, styleSheet } from "./controls";
import { createProbe, themeAt } from "./host-theme";
import { label } from "./labels";
import { codeOf } from "./markup";
import { shellBlocks, warnAboutUnmarkedBlocks } from "./shell-blocks";

const sheet = styleSheet(`
:host{display:block;margin:4px 0 12px}
div{display:flex;align-items:center;gap:10px}`);

/** `selector`: "" for all shell blocks. `sandboxId`: of the element that runs them, in place of the dock. */
export function addRunButtons(selector: string, sandboxId: string | undefined): void {
    const seen = new WeakSet<Element>();
    /** The dock is outside the page's content, which may have another theme, so it takes that of the last button. */
    let themeSource: HTMLElement | undefined;
    let ownDock: DrydockSandbox | undefined;
    let hasWarned = false;

    function sandbox(): DrydockSandbox {
        const found = document.querySelector<DrydockSandbox>(
            sandboxId === undefined ? "drydock-sandbox[dock]" : `drydock-sandbox#${CSS.escape(sandboxId)}`,
        );
        if (found) return found;
        if (sandboxId !== undefined) throw new Error(`This page has no drydock-sandbox with the id "${sandboxId}".`);
        ownDock = document.createElement("drydock-sandbox");
        ownDock.toggleAttribute("dock");
        ownDock.setAttribute("preview", "auto");
        return document.body.appendChild(ownDock);
    }

    function addButton(block: Element): void {
        const option = (name: string): string | undefined =>
            (block.querySelector(`[data-${name}]`) ?? block.closest(`[data-${name}]`))?.getAttribute(`data-${name}`) ??
            undefined;
        const [file, terminal] = [option("file"), option("terminal")];
        const paint = (): void => {
            row.dataset.theme = themeAt(probe);
            if (themeSource === probe && probe.isConnected) ownDock?.setAttribute("theme", row.dataset.theme);
        };
        const press = async (): Promise<void> => {
            note.textContent = "";
            const target = sandbox();
            themeSource = probe;
            paint();
            if (file === undefined) return target.run(codeOf(block), terminal ? { terminal: Number(terminal) } : {});
            await target.writeFile(file, codeOf(block));
            note.textContent = label(msg("Saved."));
        };
        const explain = ({ code, message }: SandboxError): void => {
            if (code !== "embed.stopped") note.textContent = message;
        };
        const probe = createProbe(paint);
        const note = element("span", { role: "status" });
        const name =
            file === undefined ? label(msg("Run", undefined, "button")) : label(msg("Save as {file}", { file }));
        const row = element(
            "div",
            {},
            button(name, () => void press().catch(explain), "primary"),
            note,
        );
        const holder = element("div", { className: "drydock-run" });
        const root = holder.attachShadow({ mode: "open" });
        root.adoptedStyleSheets = [sheet];
        root.append(probe, row);
        block.after(holder);
        // reveal.js centres its blocks, and makes them narrower than the slide
        new ResizeObserver(() => {
            const offset = (block as HTMLElement).offsetLeft - holder.offsetLeft;
            row.style.marginLeft = `${Math.max(0, offset)}px`;
        }).observe(block);
        paint();
    }

    function scan(): void {
        if (!selector) hasWarned ||= warnAboutUnmarkedBlocks(document.body);
        for (const block of shellBlocks(document.body, selector)) {
            if (seen.has(block)) continue;
            seen.add(block);
            // a page may have the script twice
            if (!block.nextElementSibling?.shadowRoot?.host.matches(".drydock-run")) addButton(block);
        }
    }

    scan();
    // slides from Markdown, and sites that change pages without loading one
    new MutationObserver(scan).observe(document.body, { childList: true, subtree: true });
}
