/**
 * xterm.js as this interface uses it. Together with `xterm.css` and the addons it is one chunk, loaded after the first
 * paint.
 */
import { FitAddon } from "@xterm/addon-fit";
import { SerializeAddon } from "@xterm/addon-serialize";
import { Unicode11Addon } from "@xterm/addon-unicode11";
import { WebLinksAddon } from "@xterm/addon-web-links";
import { Terminal, type ITheme } from "@xterm/xterm";
import "@xterm/xterm/css/xterm.css";
import { concatBytes, decodeText, encodeText, type Bytes } from "../../../shared/bytes/bytes";
import { Lifetime } from "../../../shared/async/lifetime";
import { t } from "../../../shared/i18n/translate";
import { Composition } from "../touch/composition";
import { onSwipe } from "../touch/swipe";
import type { Finder } from "./finder";
import type { Found } from "./found";
import { sequenceOf, type TouchKey } from "./keys";
import { Pacer } from "./flow-control/pacer";

const SCROLLBACK_LINES = 5_000;

/** Lines that are kept with the machine, which stands still until they are written down. */
const KEPT_LINES = 1_000;

export interface ScreenOptions {
    dark: boolean;
    screenReader: boolean;
    /** Height of the text in CSS pixels. */
    fontSize: number;
    label: string;
    /** Id of the element that says how to leave the terminal by keyboard. */
    wayOut: string;
    onData(data: string): void;
    /** Whether the Ctrl key on the screen waits for a letter. */
    isControlHeld(): boolean;
    onResize(columns: number, rows: number): void;
    /** Something was written; undefined: the screen was cleared. */
    onWrite(chunk?: Bytes | string): void;
    /** A link was followed. */
    onLink(address: string): void;
    /** The student wants to copy the selection. */
    onCopy(text: string): void;
    /** A search has a result, or new output has changed it. */
    onFound(found: Found): void;
}

export const light: ITheme = {
    background: "#ffffff",
    foreground: "#1a1e26",
    cursor: "#2850d8",
    cursorAccent: "#ffffff",
    selectionBackground: "#cddafd",
    black: "#1a1e26",
    red: "#b42318",
    green: "#15703a",
    yellow: "#8a5200",
    blue: "#2850d8",
    magenta: "#8a2aa5",
    cyan: "#0b6b7c",
    white: "#6b7280",
    brightBlack: "#5f6776",
    brightRed: "#c9372c",
    brightGreen: "#1a7f44",
    brightYellow: "#9a6200",
    brightBlue: "#3d63e0",
    brightMagenta: "#9d3fb8",
    brightCyan: "#0e7c90",
    brightWhite: "#454c5a",
};
export const dark: ITheme = {
    background: "#16191f",
    foreground: "#dfe3ea",
    cursor: "#8ea8ff",
    cursorAccent: "#16191f",
    selectionBackground: "#35436e",
    black: "#2a303a",
    red: "#ff9187",
    green: "#6fcf97",
    yellow: "#e9b872",
    blue: "#8ea8ff",
    magenta: "#d79bee",
    cyan: "#6cc7d6",
    white: "#c9cfd9",
    brightBlack: "#8f98a7",
    brightRed: "#ffaca5",
    brightGreen: "#90dfb0",
    brightYellow: "#f2cf98",
    brightBlue: "#abbeff",
    brightMagenta: "#e3b9f4",
    brightCyan: "#93d9e4",
    brightWhite: "#ffffff",
};

/** Lives as long as its tab. Its element can move from one place in the page to another. */
export class Screen {
    readonly element = document.createElement("div");
    readonly #terminal: Terminal;
    readonly #fit = new FitAddon();
    readonly #serialize = new SerializeAddon();
    readonly #lifetime = new Lifetime();
    readonly #pacer = new Pacer((chunk, parsed) => this.#terminal.write(chunk, parsed));
    /** Written, but still with the pacer or in xterm.js's own queue. */
    readonly #unparsed: (Bytes | string)[] = [];
    readonly #options: ScreenOptions;
    #finder: Promise<Finder> | undefined;
    #composition: Composition | undefined;
    #dark: boolean;
    #opened = false;

    constructor(options: ScreenOptions) {
        this.#options = options;
        this.#dark = options.dark;
        this.element.className = "screen";
        this.#terminal = new Terminal({
            allowProposedApi: true,
            cursorBlink: false,
            fontFamily: getComputedStyle(document.documentElement).getPropertyValue("--mono"),
            fontSize: options.fontSize,
            lineHeight: 1.25,
            scrollback: SCROLLBACK_LINES,
            screenReaderMode: options.screenReader,
            minimumContrastRatio: 4.5,
            theme: options.dark ? dark : light,
            // Links that a program names itself (OSC 8). Their text may say something else, so the address shows on hovering.
            linkHandler: {
                activate: (_event, address) => options.onLink(address),
                hover: (_event, address) => (this.element.title = address),
                leave: () => this.element.removeAttribute("title"),
            },
        });
        this.#terminal.loadAddon(this.#fit);
        this.#terminal.loadAddon(this.#serialize);
        this.#terminal.loadAddon(new Unicode11Addon());
        this.#terminal.unicode.activeVersion = "11";
        this.#terminal.loadAddon(new WebLinksAddon((_event, address) => options.onLink(address)));
        this.#terminal.onData(data => {
            this.#pacer.typed();
            options.onData(data);
        });
        this.#terminal.onResize(({ cols, rows }) => options.onResize(cols, rows));
        this.#terminal.attachCustomKeyEventHandler(event => this.#shortcut(event));
        this.#lifetime.add(() => this.#terminal.dispose());
        this.#lifetime.add(() => this.#pacer.flush());
        this.label = options.label;
    }

    set label(label: string) {
        this.element.setAttribute("role", "group");
        this.element.setAttribute("aria-label", label);
        // The label is set again when the language changes. xterm.js reads `promptLabel` only as it opens.
        Terminal.strings.promptLabel = t("Terminal input");
        Terminal.strings.tooMuchOutput = t("Too much output to announce, navigate to rows manually to read");
        this.#terminal.textarea?.setAttribute("aria-label", Terminal.strings.promptLabel);
    }

    get size(): { columns: number; rows: number } {
        return { columns: this.#terminal.cols, rows: this.#terminal.rows };
    }

    /** Puts the screen into `parent` and keeps it fitted. The returned function takes it out again. */
    mount(parent: HTMLElement): () => void {
        parent.append(this.element);
        if (!this.#opened) {
            this.#terminal.open(this.element);
            this.#terminal.textarea?.setAttribute("aria-describedby", this.#options.wayOut);
            this.#allowTouch();
            this.#opened = true;
        }
        const observer = new ResizeObserver(() => this.fit());
        observer.observe(parent);
        this.fit();
        return () => {
            observer.disconnect();
            this.element.remove();
        };
    }

    #allowTouch(): void {
        const terminal = this.#terminal;
        this.#composition = new Composition(
            terminal.textarea!,
            text => terminal.input(text),
            this.#options.isControlHeld,
        );
        // Until a release after xterm.js 6.0.0 scrolls by touch again: https://github.com/xtermjs/xterm.js/issues/5489
        const rows = this.element.querySelector<HTMLElement>(".xterm-screen")!;
        onSwipe(
            rows,
            () => rows.clientHeight / terminal.rows,
            lines => {
                if (terminal.buffer.active.type === "normal") return terminal.scrollLines(lines);
                // less and vi scroll their own text
                for (let left = Math.abs(lines); left > 0; left--) this.press(lines < 0 ? "up" : "down", false);
            },
        );
    }

    /** A hidden screen keeps its size: a shell two columns wide is useless. What showed the last line still does. */
    fit(): void {
        if (this.element.offsetWidth <= 40 || this.element.offsetHeight <= 20) return;
        const { cols, rows, buffer } = this.#terminal;
        const atEnd = buffer.active.viewportY === buffer.active.baseY;
        this.#fit.fit();
        if (!atEnd || (cols === this.#terminal.cols && rows === this.#terminal.rows)) return;
        // only then does xterm.js know how far it can scroll
        const drawn = this.#terminal.onRender(() => {
            drawn.dispose();
            this.toEnd();
        });
    }

    /**
     * Scrolls to the last line, by way of the first: xterm.js 6.0.0 scrolls by a difference, from a place that may be out of date after a
     * new size.
     */
    toEnd(): void {
        this.#terminal.scrollToTop();
        this.#terminal.scrollToBottom();
    }

    write(chunk: Bytes | string, parsed?: () => void): void {
        this.#unparsed.push(chunk);
        this.#pacer.write(chunk, () => {
            this.#unparsed.shift();
            parsed?.();
        });
        this.#options.onWrite(chunk);
    }

    /**
     * A text that shows the same when it is written to an empty screen: last lines, colours, modes. It covers all that
     * was written, whether or not that is drawn yet.
     */
    get text(): string {
        const unparsed = this.#unparsed.map(chunk => (typeof chunk === "string" ? encodeText(chunk) : chunk));
        return this.#serialize.serialize({ scrollback: KEPT_LINES }) + decodeText(concatBytes(unparsed));
    }

    /** Also sends the word that is being composed, so that a key on the screen comes after it. */
    focus(): void {
        this.#composition?.commit();
        this.#terminal.focus();
    }

    /** Types a key that the student's keyboard lacks. */
    press(key: TouchKey, control: boolean): void {
        const { applicationCursorKeysMode: application } = this.#terminal.modes;
        this.#terminal.input(sequenceOf(key, { control, application }));
    }

    /** Types a text as one piece, so that a shell does not run its lines one by one. */
    paste(text: string): void {
        this.#terminal.paste(text);
    }

    /** Marks every place with `text`, and selects the next one upwards or downwards. */
    async find(text: string, way: "up" | "down"): Promise<void> {
        this.#finder ??= import("./finder").then(
            module => new module.Finder(this.#terminal, found => this.#options.onFound(found)),
        );
        try {
            (await this.#finder).find(text, way, this.#dark);
        } catch (thrown) {
            this.#finder = undefined; // the next search tries again
            throw thrown;
        }
    }

    /** Removes the marks of a search; its last match stays selected. */
    async endFind(): Promise<void> {
        (await this.#finder)?.end();
    }

    set fontSize(size: number) {
        if (this.#terminal.options.fontSize === size) return;
        this.#terminal.options.fontSize = size;
        this.fit();
    }

    set dark(isDark: boolean) {
        if (isDark !== this.#dark) void this.#finder?.then(finder => finder.recolour(isDark));
        this.#dark = isDark;
        this.#terminal.options.theme = isDark ? dark : light;
    }

    set screenReader(on: boolean) {
        this.#terminal.options.screenReaderMode = on;
    }

    /** Clears everything, for a restarted machine. */
    reset(): void {
        this.#pacer.flush();
        this.#terminal.reset();
        this.#options.onWrite();
    }

    dispose(): void {
        this.#lifetime.end();
        this.element.remove();
    }

    /** Ctrl+Shift+C and V copy and paste, as in terminals on Linux; plain Ctrl+C remains the interrupt. */
    #shortcut(event: KeyboardEvent): boolean {
        if (event.type !== "keydown") return true;
        // These keys belong to the page: its shortcuts, and the way out of the terminal without a mouse.
        if (event.key === "F1" || event.key === "F6" || (event.altKey && /^[1-5]$/.test(event.key))) return false;
        if (!event.ctrlKey || !event.shiftKey) return true;
        if (event.code === "KeyC") {
            const selection = this.#terminal.getSelection();
            if (selection) this.#options.onCopy(selection);
            event.preventDefault();
            return false;
        }
        if (event.code === "KeyV") return false; // the browser's own paste reaches the terminal's text area
        return true;
    }
}
