import { msg, type Message } from "../../../shared/i18n/message";
import { translate } from "../../../shared/i18n/translate";

const roles = new Map<string, Message>([
    ["primary", msg("primary", undefined, "role in a cluster")],
    ["master", msg("master", undefined, "role in a cluster")],
    ["replica", msg("replica", undefined, "role in a cluster")],
    ["leader", msg("leader", undefined, "role in a cluster")],
    ["follower", msg("follower", undefined, "role in a cluster")],
    ["learner", msg("learner", undefined, "role in a cluster")],
    ["no leader", msg("no leader", undefined, "role in a cluster")],
    ["meta leader", msg("meta leader", undefined, "role in a cluster")],
    ["meta follower", msg("meta follower", undefined, "role in a cluster")],
    ["no meta leader", msg("no meta leader", undefined, "role in a cluster")],
    ["manager", msg("manager", undefined, "role in a cluster")],
    ["worker", msg("worker", undefined, "role in a cluster")],
]);

export const roleWords = (role: string): string => translate(roles.get(role) ?? role);
