/** The emulator under Node. */
export { createNodeMachine } from "../../v86/node/node-machine";
export type { EmulatedMachine } from "../../v86/emulated-machine";
