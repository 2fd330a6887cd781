/** The role that a server of Redis, etcd or NATS says it has, in the system's own word. "" if it has none. */
import * as v from "valibot";
import { encodeText } from "../../../shared/bytes/bytes";
import { parseImage } from "../../../shared/domain/image-reference";
import type { Program } from "../../../shared/domain/program-probe";

const isImage =
    (name: string): Program<string>["isStartedBy"] =>
    (_command, image) =>
        parseImage(image).repository.endsWith(`/${name}`);

/** Bytes. */
const LONGEST_LINE = 200;

const REDIS_ROLES = new Map([
    ["master", "master"],
    ["slave", "replica"],
]);

export const redis: Program<string> = {
    port: 6379,
    isStartedBy: isImage("redis"),
    ask: (_get, _last, _all, send) =>
        send(encodeText("ROLE\r\n"), async response => {
            // an error, such as that of a server with a password
            if (!(await response.readLine(LONGEST_LINE)).startsWith("*")) return "";
            await response.readLine(LONGEST_LINE); // the length of the next
            return REDIS_ROLES.get(await response.readLine(LONGEST_LINE)) ?? "";
        }),
};

const raftRole = (self: string, leader: string | undefined): string =>
    !leader ? "no leader" : leader === self ? "leader" : "follower";

const etcdStatus = v.object({
    header: v.object({ member_id: v.string() }),
    leader: v.optional(v.string()),
    isLearner: v.optional(v.boolean()),
});

export const etcd: Program<string> = {
    port: 2379,
    isStartedBy: isImage("etcd"),
    async ask(get) {
        const { header, leader, isLearner } = v.parse(etcdStatus, await get("/v3/maintenance/status", "{}"));
        return isLearner ? "learner" : raftRole(header.member_id, leader);
    },
};

const natsServer = v.object({
    server_name: v.string(),
    jetstream: v.optional(v.object({ meta: v.optional(v.object({ leader: v.optional(v.string()) })) })),
});

/** In JetStream's meta group. Each stream elects a leader of its own. */
export const nats: Program<string> = {
    port: 8222,
    isStartedBy: isImage("nats"),
    async ask(get) {
        const { server_name: name, jetstream } = v.parse(natsServer, await get("/varz"));
        return jetstream?.meta ? raftRole(name, jetstream.meta.leader).replace(/\w+$/, "meta $&") : "";
    },
};
