/** A slower emulator, for proving lessons. */
export { throttleMachines } from "../../v86/node/throttle";
