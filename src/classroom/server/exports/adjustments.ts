import type { StepResult } from "../../api/model";
import type { Adjustment } from "../../grades/adjustments";

export const adjustmentOf = ({ pass, override, earned }: StepResult): Adjustment => ({
    ...(pass && pass.lateness !== "on-time" && { lateness: pass.lateness }),
    ...(override && { override: { points: earned, note: override.note } }),
});
