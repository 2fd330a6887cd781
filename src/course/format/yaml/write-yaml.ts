/** Writes YAML. Texts of several lines stay readable as blocks, and long lines are not broken. */
import { stringify } from "yaml";

export const writeYaml = (value: unknown): string => stringify(value, { lineWidth: 0 });
