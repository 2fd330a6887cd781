import type { Translatable } from "../../../shared/i18n/message";

/** What a student is asked when two courses have the same id, and would share their work. */
export interface SameIdQuestion {
    title: Translatable;
    description: Translatable;
    choices: { id: string; label: Translatable; effect: Translatable }[];
}
