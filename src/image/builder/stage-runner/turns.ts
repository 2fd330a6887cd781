/**
 * A stage's imports are part of its key, so importing p-limit in stages/container-image.ts would rebuild every container
 * image. Remove this file when that stage next changes.
 */
export { default as turns } from "p-limit";
