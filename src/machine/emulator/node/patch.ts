/** For the build: v86 with Drydock's changes. */
export { writePatchedEmulator } from "../../v86/node/patch-emulator";
