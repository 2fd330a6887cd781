/** The checkpoints in this browser. Apart from browser.ts, because most visits need them only later. */
export { openPoints } from "../v86/checkpoints/browser-checkpoints";
