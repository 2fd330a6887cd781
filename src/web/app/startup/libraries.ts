/**
 * Lets the page breathe between its libraries and its own scripts: evaluated in one go, they hold up the student's first keys. The
 * libraries that are evaluated before are named in vite.config.ts.
 */
import { breath } from "../../../shared/async/yield";

await breath();
