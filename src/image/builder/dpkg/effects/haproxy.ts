import { addUser } from "../accounts";
import type { Effects } from "../effect";

export const haproxyEffects: Effects = {
    haproxy: tree => void addUser(tree, "haproxy", { system: true, home: "/var/lib/haproxy" }),
};
