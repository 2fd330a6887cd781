/** For the build: records the code that the emulator compiles, and writes it as modules. */
export { createWatchedMachine } from "../../../vm/node/watched-machine";
export { PageHasher } from "../../../vm/kept/page-hasher";
export { FIRST_INDEX, type RecordedPage, writeModule } from "../../../vm/precompiled/code-module";
export { Recorder } from "../../../vm/precompiled/recorder";
