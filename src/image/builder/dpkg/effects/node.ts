import { scriptAlternatives } from "../alternatives";
import { nothing, type Effects } from "../effect";

export const nodeEffects: Effects = {
    nodejs: scriptAlternatives,
    // It only checks that the CPU has SSE2, which v86 does.
    "sse2-support": nothing,
};
