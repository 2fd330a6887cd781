import { nothing, type Effects } from "../effect";

export const rubyEffects: Effects = { ruby: nothing };
