import { t } from "../../../../shared/i18n/translate";
import type { Group, Kind, Thing } from "./things";
import { countWords, portWords, publishedPorts, shortName, stateWords } from "./words";

export interface TreeRow {
    /** Unique in the tree. */
    id: string;
    /** 1 for the outermost. */
    level: number;
    kind: Kind | "project" | "port";
    label: string;
    detail: string;
    /** undefined for a row with nothing below it. */
    open: boolean | undefined;
    /** What a click chooses. */
    thing: Thing | undefined;
}

/** The picture as rows, without those below a closed one. */
export function treeRows(groups: readonly Group[], closed: ReadonlySet<string>): TreeRow[] {
    const rows: TreeRow[] = [];
    const alone = groups.length === 1 && groups[0]!.project === "";
    for (const { project, containers, networks, storage, links } of groups) {
        const id = `project ${project}`;
        const isOpen = !closed.has(id);
        const volumes = storage.filter(({ kind }) => kind === "volume").length;
        if (!alone)
            rows.push({
                id,
                level: 1,
                kind: "project",
                label: project || t("No project"),
                detail: countWords(containers.length, networks.length, volumes),
                open: isOpen,
                thing: undefined,
            });
        if (!alone && !isOpen) continue;
        const level = alone ? 1 : 2;
        const others = new Map([...networks, ...storage].map(thing => [thing.key, thing]));
        for (const thing of containers) {
            const { container, key, name } = thing;
            const below = [
                ...publishedPorts(container).map((port): Omit<TreeRow, "id" | "level"> => ({
                    kind: "port",
                    label: portWords(port),
                    detail: "",
                    open: undefined,
                    thing: undefined,
                })),
                ...links
                    .filter(link => link.container === key)
                    .map(({ other, words }): Omit<TreeRow, "id" | "level"> => {
                        const found = others.get(other)!;
                        const joined =
                            found.kind === "network" ? words || t("no address") : t("at {path}", { path: words });
                        return {
                            kind: found.kind,
                            label: shortName(found.name),
                            detail: joined,
                            open: undefined,
                            thing: found,
                        };
                    }),
            ];
            const containerId = `${project}/${key}`;
            const open = below.length === 0 ? undefined : !closed.has(containerId);
            const detail = `${stateWords(container) || container.state}, ${container.image}`;
            rows.push({ id: containerId, level, kind: "container", label: name, detail, open, thing });
            if (open)
                rows.push(...below.map((row, index) => ({ ...row, id: `${containerId}/${index}`, level: level + 1 })));
        }
        for (const thing of others.values())
            rows.push({
                id: `${project}/${thing.key}`,
                level,
                kind: thing.kind,
                label: shortName(thing.name),
                detail: thing.detail,
                open: undefined,
                thing,
            });
    }
    return rows;
}
