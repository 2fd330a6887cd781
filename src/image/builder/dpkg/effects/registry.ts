import { addUser } from "../accounts";
import type { Effects } from "../effect";

export const registryEffects: Effects = {
    "docker-registry"(tree) {
        const home = "/var/lib/docker-registry";
        tree.mkdir(home, addUser(tree, "docker-registry", { system: true, home, comment: "Docker Registry" }));
    },
};
