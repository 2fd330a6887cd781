/**
 * What `docker history` shows of our images. Each is built as one layer, which is recorded at its last instruction.
 * That would make CMD look 80 MB large and every RUN empty.
 */

/** An entry of `history` in an image's configuration. */
export interface HistoryEntry {
    created?: string;
    created_by?: string;
    empty_layer?: boolean;
    comment?: string;
}

const changesFiles = ({ created_by = "" }: HistoryEntry): boolean => /^(RUN|COPY|ADD) /.test(created_by);

/** As it stands in a Dockerfile, without buildah's prefixes and the mounts of the build. */
function instruction(recorded: string): string {
    const line = recorded.replace(/\s+/g, " ").trim();
    const [, other, command] = /^(?:\|\d+ .*?)?\/bin\/sh -c (?:#\(nop\) (.*)|(?:--mount=\S+ )*(.*))$/.exec(line) ?? [];
    return other ?? (command === undefined ? line : `RUN ${command}`);
}

/** Each layer stands on one line, which lists the instructions that made its files. Settings keep their own lines. */
export function attributeLayers(history: readonly HistoryEntry[]): HistoryEntry[] {
    const attributed: HistoryEntry[] = [];
    let build: HistoryEntry[] = [];
    for (const entry of history) {
        build.push({ ...entry, created_by: instruction(entry.created_by ?? "") });
        if (entry.empty_layer) continue;
        attributed.push(...withOneLayer(build));
        build = [];
    }
    return [...attributed, ...build];
}

/** `build`: the entries of one build, of which the last has the layer. */
function withOneLayer(build: readonly HistoryEntry[]): readonly HistoryEntry[] {
    const makers = build.filter(changesFiles);
    if (makers.length === 0) return build;
    const { comment } = build.at(-1)!;
    const created_by = makers.map(maker => maker.created_by).join("; ");
    return build.flatMap((entry): HistoryEntry[] => {
        const { empty_layer: _empty, comment: _comment, ...rest } = entry;
        if (entry === makers[0]) return [{ ...rest, created_by, ...(comment !== undefined && { comment }) }];
        return changesFiles(entry) ? [] : [{ ...rest, empty_layer: true }];
    });
}
