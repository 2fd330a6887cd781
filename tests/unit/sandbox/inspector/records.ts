import type { CallRecord, RecordedMessage } from "../../../../src/machine/agent/agent";
import { encodeText } from "../../../../src/shared/bytes/bytes";

export const message = (body = "", headers: [string, string][] = []): RecordedMessage => ({
    headers,
    body: encodeText(body),
    bytes: encodeText(body).byteLength,
});

/** What the agent reports of `docker ps`, unless told otherwise. */
export function record(changes: Partial<CallRecord> & { argv?: string[] } = {}): CallRecord {
    const { argv = ["docker", "ps"], ...rest } = changes;
    return {
        id: 1,
        began: 1000,
        ended: 1040,
        caller: { pid: 300, parent: 200, argv, terminal: true, cgroup: "/terminals" },
        method: "GET",
        path: "/v1.45/containers/json",
        status: 200,
        raw: false,
        request: message(),
        answer: message("[]", [["Content-Type", "application/json"]]),
        ...rest,
    };
}
