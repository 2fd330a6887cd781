/** For the build: a machine whose reads of the image's files can be observed. */
export { createWatchedMachine } from "../../v86/node/watched-machine";
