import type { PlanRecipe } from "./recipe";

/** For a Dockerfile that only copies files and changes settings. */
export const withoutRun: PlanRecipe = () => ({ code: import.meta.filename });
