/** The emulator in the page. The entry chunk loads it. */
export { createBrowserMachine } from "../v86/browser-machine";
