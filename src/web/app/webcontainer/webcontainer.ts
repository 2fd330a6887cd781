/** The tab in which the browser's own Node.js runs a command of a lesson. Its policy alone lets stackblitz.com in. */
import "../../ui/theme.css";
import "./webcontainer.css";
import { asDrydockError } from "../../../shared/errors";
import { plainText } from "../../../shared/text/plain-text";
import { msg } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import { language } from "../../ui/translation/language.svelte";
import { askForErrand } from "../../../sandbox/webcontainer/run-request";
import { openWebContainer } from "../../../sandbox/webcontainer/web-container";

const part = (id: string): HTMLElement => document.getElementById(id)!;
const output = part("output");

function say(status: string, advice = ""): void {
    part("status").textContent = status;
    part("advice").textContent = advice;
}

async function showIn(tag: string | undefined): Promise<void> {
    await language.prefer(tag).catch(console.warn);
    const heading = t("Node.js in this browser");
    document.title = `${heading} · Drydock`;
    document.querySelector("h1")!.textContent = heading;
    output.setAttribute("aria-label", t("Output"));
    part("again").textContent = t("Run again");
}

async function run(): Promise<void> {
    const {
        command,
        files,
        theme,
        language: lessonsLanguage,
    } = await askForErrand(location.hash.slice(1)).catch(async (thrown: unknown) => {
        await showIn(undefined);
        throw thrown;
    });
    await showIn(lessonsLanguage);
    if (theme !== undefined) document.documentElement.dataset.theme = theme;
    say(
        t("Loading Node.js from stackblitz.com"),
        t(
            "This takes a while the first time. If nothing happens, this computer cannot reach stackblitz.com. Close the tab then: the lesson does not need it.",
        ),
    );
    const laptop = await openWebContainer();
    await laptop.put(files);
    say(t("Node.js {version} is running the program", { version: laptop.node }));
    let printed = `$ ${command}\n`;
    const print = (text: string) => (output.textContent = plainText((printed += text)));
    print("");
    output.hidden = false;
    const [program = "", ...parameters] = command.split(" ");
    const status = await laptop.run(program, parameters, print);
    say(
        status === 0
            ? t("The program ran on Node.js {version}", { version: laptop.node })
            : t("The process exited with status {status}", { status }),
        t("Close this tab to go back to the lesson. If you change a file there, run the program again here."),
    );
}

run()
    .catch((thrown: unknown) => {
        const error = asDrydockError(thrown, "laptop.failed", msg("The program could not be run."), msg("Try again."));
        console.error(error);
        say(translate(error.texts.message), translate(error.texts.advice));
    })
    .finally(() => (part("again").hidden = false));

part("again").addEventListener("click", () => location.reload());
