/** The words for what a node of labstore recorded. */
import { list } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";
import type { StoreEvent } from "../../../sandbox/cluster-state/labstore";

export function eventTitle({ kind, key, value, outcome, from, to, versions }: StoreEvent): string {
    switch (kind) {
        case "put":
            return t("write {key} = {value}", { key, value });
        case "delete":
            return t("delete {key}", { key });
        case "get":
            if (outcome !== "done") return t("read {key}", { key });
            return versions.length === 0 ? t("read {key}: nothing", { key }) : t("read {key}: {value}", { key, value });
        case "receive":
            return t("{key} arrives from {node}", { key, node: from });
        case "owe":
            return t("keeps {key} for {node}", { key, node: to });
        case "hand-off":
            return t("hands {key} over to {node}", { key, node: to });
        case "lost":
            return t("{node} stopped answering", { node: to });
        case "back":
            return t("{node} responds again", { node: to });
        case "ring":
            return t("nodes joined or left");
        default:
            return kind;
    }
}

/** Who took part, and the versions. */
export function eventDetail({ kind, outcome, answered, missing, versions }: StoreEvent): string {
    const isOperation = kind === "put" || kind === "get" || kind === "delete";
    return [
        versions.join(" "),
        ...(isOperation && outcome !== "done"
            ? [outcome === "refused" ? t("refused", undefined, "a read or write") : t("outcome unknown")]
            : []),
        ...(isOperation && answered.length > 0
            ? [
                  t("{count, plural, other {{nodes} responded}}", {
                      count: answered.length,
                      nodes: list(answered, "commas"),
                  }),
              ]
            : []),
        ...(missing.length > 0
            ? [
                  t(
                      "{count, plural, other {{nodes} did not}}",
                      { count: missing.length, nodes: list(missing, "commas") },
                      "did not respond",
                  ),
              ]
            : []),
    ]
        .filter(part => part !== "")
        .join(" · ");
}

/** What the node knew of the key before, as a version vector. */
export function knewWords({ kind, key, knew }: StoreEvent): string {
    if (key === "" || kind === "owe" || kind === "hand-off") return "";
    const known = Object.entries(knew).map(([node, count]) => `${node}:${count}`);
    return known.length === 0 ? t("knew nothing") : t("knew {writes}", { writes: known.join(" ") });
}
