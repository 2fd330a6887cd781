/** The emulator under Node. */
export { createNodeMachine } from "../../../vm/node/node-machine";
export type { EmulatedMachine } from "../../../vm/emulated-machine";
