/** The tab in which the browser's own Node.js runs a command of a lesson. Its policy alone lets stackblitz.com in. */
import "../../ui/theme.css";
import "./webcontainer.css";
import { asDrydockError } from "../../../shared/errors";
import { plainText } from "../../../shared/text/plain-text";
import { askForErrand } from "../../../sandbox/webcontainer/run-request";
import { openWebContainer } from "../../../sandbox/webcontainer/web-container";

const part = (id: string): HTMLElement => document.getElementById(id)!;
const output = part("output");

function say(status: string, advice = ""): void {
    part("status").textContent = status;
    part("advice").textContent = advice;
}

async function run(): Promise<void> {
    const { command, files, theme } = await askForErrand(location.hash.slice(1));
    if (theme !== undefined) document.documentElement.dataset.theme = theme;
    say(
        "Loading Node.js from stackblitz.com",
        "This takes a while the first time. If nothing happens, this computer cannot reach stackblitz.com. Close the tab then: the lesson does not need it.",
    );
    const laptop = await openWebContainer();
    await laptop.put(files);
    say(`Node.js ${laptop.node} is running the program`);
    let printed = `$ ${command}\n`;
    const print = (text: string) => (output.textContent = plainText((printed += text)));
    print("");
    output.hidden = false;
    const [program = "", ...parameters] = command.split(" ");
    const status = await laptop.run(program, parameters, print);
    say(
        status === 0 ? `The program ran on Node.js ${laptop.node}` : `The process exited with status ${status}`,
        "Close this tab to go back to the lesson. If you change a file there, run the program again here.",
    );
}

run()
    .catch((thrown: unknown) => {
        const error = asDrydockError(thrown, "laptop.failed", "The program could not be run.", "Try again.");
        console.error(error);
        say(error.message, error.advice);
    })
    .finally(() => (part("again").hidden = false));

part("again").addEventListener("click", () => location.reload());
