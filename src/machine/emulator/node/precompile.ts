/** For the build: records the code that the emulator compiles, and writes it as modules. */
export { createWatchedMachine } from "../../v86/node/watched-machine";
export { PageHasher } from "../../v86/checkpoints/page-hasher";
export { FIRST_INDEX, type RecordedPage, writeModule } from "../../v86/precompiled/code-module";
export { Recorder } from "../../v86/precompiled/recorder";
