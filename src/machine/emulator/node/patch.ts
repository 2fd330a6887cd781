/** For the build: v86 with Drydock's changes. */
export { writePatchedEmulator } from "../../../vm/node/patch-emulator";
