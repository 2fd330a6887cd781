/** <drydock-sandbox>: a Start button, and from then on a frame with the embedded page. */
import { msg } from "../../shared/i18n/message";
import type { CheckResult, DrydockSandbox, ExecResult, SandboxError } from "./api";
import { Connection } from "./connection";
import { button, element, styleSheet } from "./controls";
import { createProbe, themeAt } from "./host-theme";
import { askedLanguage, label } from "./labels";
import { FileMarkup } from "./markup";
import type { Request, Results, SandboxEvent, Setup, Theme } from "./protocol";

/** This runs while embed.js is the current script. */
const page = new URL("embed.html", (document.currentScript as HTMLScriptElement | null)?.src || location.href);

const sheet = styleSheet(`
:host{display:block;height:420px;margin:16px 0}
:host([hidden]){display:none}
.box{box-sizing:border-box;display:flex;flex-direction:column;height:100%;overflow:hidden;border:1px solid var(--line);border-radius:7px;background:var(--paper)}
.cover{flex:1;display:grid;place-content:center;justify-items:center;gap:10px;padding:16px;overflow:auto;text-align:center;background:var(--chrome)}
.cover button{padding:7px 26px;font-size:16px}
p{margin:0;max-width:46em}
code{max-width:100%;white-space:pre-wrap;overflow-wrap:anywhere;text-align:left;font:13px ui-monospace,monospace}
iframe{flex:1;min-height:0;width:100%;border:0}
.bar{display:flex;align-items:center;gap:6px;padding:3px 6px 3px 10px;border-top:1px solid var(--line);background:var(--chrome);font-size:12.5px;outline-offset:-2px}
.bar span{flex:1}
:host([dock]){height:auto;margin:0}
:host([dock]) :is(.box,.room){height:var(--drydock-dock-height,max(40vh,260px))}
:host([dock]) .box{position:fixed;z-index:2000;inset:auto 0 0;border-width:1px 0 0;border-radius:0}
:host([dock]) .idle,:host([dock]) .folded+.room,:host([dock]) .idle+.room,.folded :is(iframe,.cover){display:none}
:host([dock]) .box.folded{height:auto;right:auto;border:0}
.folded .bar span{display:none}
@media print{:host([dock]){display:none}}`);

const STOPPED: SandboxError = {
    code: "embed.stopped",
    message: label(msg("The sandbox was stopped.")),
    advice: label(msg("Start it again.")),
};

export class SandboxElement extends HTMLElement implements DrydockSandbox {
    static readonly observedAttributes = ["theme", "command", "dock"];
    #connection: Connection | undefined;
    #isReady = false;
    #problem: SandboxError | undefined;
    #isFolded = false;
    readonly #files = new FileMarkup(this);
    readonly #probe = createProbe(() => this.#followTheme());
    readonly #words = element("p", { role: "status" });
    readonly #command = element("code", {});
    readonly #cover = element(
        "div",
        { className: "cover" },
        button(label(msg("Start", undefined, "button")), () => this.#startAndFocus(), "primary"),
        this.#words,
        this.#command,
    );
    readonly #status = element("span", { role: "status" });
    readonly #fold = button("", () => this.#setFolded(!this.#isFolded));
    readonly #bar = element(
        "div",
        { className: "bar", tabIndex: -1 },
        this.#status,
        this.#fold,
        button(label(msg("Stop", undefined, "button")), () => this.stop()),
    );
    readonly #box = element("div", { role: "group", ariaLabel: label(msg("Drydock sandbox")) }, this.#cover, this.#bar);

    constructor() {
        super();
        const root = this.attachShadow({ mode: "open" });
        root.adoptedStyleSheets = [sheet];
        // the room lets the end of the page scroll out from under a dock
        root.append(this.#probe, this.#box, element("div", { className: "room" }));
    }

    connectedCallback(): void {
        this.#files.remember();
        this.attributeChangedCallback();
    }

    /** A browser unloads a frame that is moved or removed. */
    disconnectedCallback(): void {
        this.stop();
    }

    attributeChangedCallback(): void {
        this.#followTheme();
        this.#render();
    }

    async start(): Promise<void> {
        await this.#connect().ready;
    }

    stop(): void {
        this.#end(undefined);
    }

    async writeFile(path: string, content: string | Uint8Array): Promise<void> {
        await this.#request({ kind: "write", path, content });
    }

    readFile(path: string): Promise<string> {
        return this.#request({ kind: "read", path });
    }

    async run(
        command: string,
        { terminal, interrupt }: { terminal?: number; interrupt?: boolean } = {},
    ): Promise<void> {
        this.#setFolded(false);
        await this.#request({ kind: "run", command, terminal, interrupt });
    }

    exec(command: string): Promise<ExecResult> {
        return this.#request({ kind: "exec", command });
    }

    check(): Promise<CheckResult> {
        return this.#request({ kind: "check" });
    }

    async openPreview(port: number, path?: string): Promise<void> {
        this.#setFolded(false);
        await this.#request({ kind: "preview", port, path });
    }

    async #request<Asked extends Request>(request: Asked): Promise<Results[Asked["kind"]]> {
        return this.#connect().request(request);
    }

    #connect(): Connection {
        if (this.#connection) return this.#connection;
        if (!this.isConnected)
            throw Object.assign(new Error("The sandbox is not in a document."), {
                code: "embed.detached",
                advice: "Add the element to the page first.",
            });
        this.#problem = undefined;
        this.#connection = new Connection(page, this.#setup(), {
            event: event => this.#receive(event),
            leave: () => this.#bar.focus({ preventScroll: true }),
        });
        this.#bar.before(this.#connection.frame);
        this.#render();
        return this.#connection;
    }

    #startAndFocus(): void {
        const connection = this.#connect();
        connection.frame.focus();
        connection.request({ kind: "focus" }).catch(() => undefined); // the cover shows why it has ended
    }

    #setup(): Setup {
        const attribute = (name: string): string | undefined => this.getAttribute(name) ?? undefined;
        return {
            theme: this.#theme(),
            language: askedLanguage,
            files: this.#files.read(),
            editor: this.hasAttribute("editor"),
            preview: attribute("preview"),
            lesson: attribute("lesson"),
            step: attribute("step"),
            command: attribute("command"),
        };
    }

    #receive({ name, detail }: SandboxEvent): void {
        if (name === "drydock-error") this.#end(detail);
        else if (name === "drydock-ready") this.#isReady = true;
        this.#render();
        this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true }));
    }

    #end(problem: SandboxError | undefined): void {
        this.#connection?.close(problem ?? STOPPED);
        this.#connection = undefined;
        this.#isReady = this.#isFolded = false;
        this.#problem = problem;
        this.#render();
    }

    #setFolded(isFolded: boolean): void {
        this.#isFolded = isFolded;
        this.#render();
    }

    #theme(): Theme {
        const chosen = this.getAttribute("theme");
        return chosen === "light" || chosen === "dark" ? chosen : themeAt(this.#probe);
    }

    #followTheme(): void {
        const theme = this.#theme();
        if (theme === this.#box.dataset.theme) return;
        this.#box.dataset.theme = theme;
        this.#connection?.request({ kind: "theme", theme }).catch(() => undefined); // the cover shows why it has ended
    }

    #render(): void {
        const [problem, isRunning, isDock] = [this.#problem, this.#connection !== undefined, this.hasAttribute("dock")];
        this.#box.className = `box${isRunning || problem ? "" : " idle"}${this.#isFolded ? " folded" : ""}`;
        this.#cover.hidden = isRunning;
        this.#bar.hidden = !isRunning && !isDock;
        this.#fold.hidden = !isDock;
        this.#fold.textContent = this.#isFolded ? label(msg("Show")) : label(msg("Hide"));
        this.#command.textContent = problem ? "" : this.getAttribute("command");
        const [words, status] = [
            problem
                ? `${problem.message} ${problem.advice}`
                : label(
                      msg("Runs Docker in your browser, with a VM from {host}. Nothing is saved.", { host: page.host }),
                  ),
            !isRunning
                ? ""
                : this.#isReady
                  ? label(msg("Drydock · F6 leaves the terminal"))
                  : label(msg("Drydock is starting …")),
        ];
        // a screen reader repeats a status that is set again
        if (this.#words.textContent !== words) this.#words.textContent = words;
        if (this.#status.textContent !== status) this.#status.textContent = status;
    }
}
