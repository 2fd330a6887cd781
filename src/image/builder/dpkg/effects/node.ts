import { scriptAlternatives } from "../alternatives";
import type { Effects } from "../effect";

export const nodeEffects: Effects = {
    nodejs: scriptAlternatives,
};
