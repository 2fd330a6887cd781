import { nothing, type Effects } from "../effect";

/** Their scripts only call into postgresql-common, which the image does without. */
export const postgresEffects: Effects = { "postgresql-17": nothing, "postgresql-client-17": nothing };
