import { addUser } from "../accounts";
import type { Effects } from "../effect";

export const natsEffects: Effects = {
    "nats-server": tree => void addUser(tree, "nats", { system: true, comment: "NATS.io server" }),
};
