import type { Translatable } from "./i18n/message";

/**
 * The same code runs in the page and behind commands such as `solve` and `exec`, but what helps differs: a page can be
 * reloaded, and has a button that restarts its machine; a command starts a fresh machine whenever it is run.
 */
export interface AdviceByPlace<Page extends Translatable = Translatable> {
    page: Page;
    commandLine: string;
}

/** Only Node has this; the page and its workers do not. */
const { process } = globalThis as { process?: { versions?: { node?: string } } };
const atCommandLine = process?.versions?.node !== undefined;

export const adviceFor = <Page extends Translatable>({ page, commandLine }: AdviceByPlace<Page>): Page | string =>
    atCommandLine ? commandLine : page;

/** What helps at a command line after nearly every trouble of a machine. */
export const RUN_AGAIN = "Run the command again: it starts a fresh machine.";
export const BUILD_AGAIN = "Build the machine's image again: `npm run drydock -- image build --force`.";
