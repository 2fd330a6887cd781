/** The little that a scenario needs of a browser which Playwright does not drive. Clicks and keys are real input. */

export const VIEWPORT = { width: 1440, height: 900 };

export type Key = "Enter" | "Tab" | "Escape";

export interface Driver {
    goto(url: string): Promise<void>;
    reload(): Promise<void>;
    /** `script` is sent as text, so it can use nothing but its arguments. These and its result are JSON. */
    evaluate<Args extends unknown[], Result>(script: (...args: Args) => Result, ...args: Args): Promise<Result>;
    /** At a point of the viewport. */
    click(x: number, y: number): Promise<void>;
    type(text: string): Promise<void>;
    press(key: Key): Promise<void>;
    /** Ctrl and a letter. */
    control(letter: string): Promise<void>;
    /** The text of every frame in the page, at any depth. A frame that is loading may be left out. */
    frameTexts(): Promise<string[]>;
    screenshot(): Promise<Uint8Array>;
    close(): Promise<void>;
}

/** The environment without proxies: a browser under test has only this computer to talk to. */
export const withoutProxies = (): NodeJS.ProcessEnv =>
    Object.fromEntries(Object.entries(process.env).filter(([name]) => !/_proxy$/i.test(name)));
