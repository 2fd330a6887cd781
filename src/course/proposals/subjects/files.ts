/** The workspace's files. Dockerfiles and compose files are compared by meaning, and any other by a line of its text. */
import { decodeText } from "../../../shared/bytes/bytes";
import type { CheckContext } from "../../checks/check";
import { isMap } from "../../checks/kinds/compose/shapes";
import { servicesIn } from "../../checks/kinds/compose/written-services";
import { parseDockerfile } from "../../checks/kinds/file/parse-dockerfile";
import { changedFields, isEmpty, notAmong, type Draft, type Fields } from "../draft";
import type { GuestState, Recorded } from "../guest-state";
import { isVolatile } from "../volatile";

const MOST_FILES = 200;
const LARGEST_TEXT = 64 * 1024;
const LONGEST_LINE = 120;

const GENERATED = /(^|\/)(\.git|node_modules|__pycache__|\.?venv)\//;

export async function readFiles({ workspace, signal }: CheckContext): Promise<GuestState["files"]> {
    const files: GuestState["files"] = new Map();
    for (const { path, kind, size } of await workspace.list("", { recursive: true, signal })) {
        if (kind !== "file" || GENERATED.test(path) || isVolatile(path)) continue;
        const isRead = size <= LARGEST_TEXT && files.size < MOST_FILES;
        // a running container may have removed it since
        const bytes = isRead ? await workspace.read(path, { signal }).catch(() => undefined) : undefined;
        signal.throwIfAborted();
        files.set(path, bytes && !bytes.includes(0) ? decodeText(bytes) : undefined);
    }
    return files;
}

const draft = (fields: Fields, grades: Draft["grades"] = "file"): Draft => ({ kind: "file", fields, grades });

export function fileDrafts({ before, after }: Recorded): Draft[] {
    const removed = [...before.files.keys()].filter(path => !after.files.has(path));
    const written = [...after.files].flatMap(([path, text]) => {
        const [isNew, earlier] = [!before.files.has(path), before.files.get(path)];
        if (text === undefined || (!isNew && earlier === undefined)) return isNew ? draft({ path }) : [];
        if (text === earlier) return [];
        if (/(^|\/)(docker-)?compose\.ya?ml$/.test(path)) return composeFileDrafts(path, text, earlier);
        if (/(^|[/.])Dockerfile(\.\w+)?$/.test(path)) return dockerfileDrafts(path, text, earlier);
        const [contains, lacks] = [lineOnlyIn(text, earlier ?? ""), lineOnlyIn(earlier ?? "", text)];
        if (isNew) return [draft({ path }), ...(contains ? [draft({ path, contains }, "detail")] : [])];
        return contains ? draft({ path, contains }) : lacks ? draft({ path, lacks }) : [];
    });
    return [...written, ...removed.map(path => draft({ path, exists: false }))];
}

const lineOnlyIn = (text: string, other: string): string | undefined =>
    text
        .split("\n")
        .map(line => line.trim().slice(0, LONGEST_LINE))
        .find(line => !other.includes(line) && !/^(#|\/\/)/.test(line) && !isVolatile(line));

function dockerfileDrafts(path: string, text: string, earlier = ""): Draft[] {
    const [now, then] = [parseDockerfile(text), parseDockerfile(earlier)];
    const added = notAmong(now, then, one => `${one.name} ${one.arguments}`).filter(one => !isVolatile(one.arguments));
    if (added.length === 0) return [];
    const exact = added.map(one => ({ name: one.name, arguments: one.arguments }));
    // a further kind of instruction tells the step's file from the earlier one, however its arguments are spelled
    const further = [...new Set(notAmong(added, then, ({ name }) => name).map(({ name }) => name))];
    const loose = further.map(name => (name === "FROM" ? exact.find(one => one.name === name) : { name }));
    return loose.length === 0
        ? [draft({ path, instruction: exact })]
        : [draft({ path, instruction: loose }), draft({ path, instruction: exact }, "detail")];
}

/** Settings with many right values: that they are there is enough. */
const FREE_FORM = ["healthcheck", "command", "entrypoint", "build"];

function composeFileDrafts(path: string, text: string, earlier = ""): Draft[] {
    const dir = path.split("/").slice(0, -1).join("/");
    const then = servicesIn(earlier);
    return Object.entries(servicesIn(text)).flatMap(([name, service]): Draft[] => {
        const old = isMap(then[name]) ? then[name] : {};
        const changes = changedFields(isMap(service) ? service : {}, old);
        for (const key of FREE_FORM) if (key in changes && !(key in old)) changes[key] = true;
        for (const key of Object.keys(old)) if (isMap(service) && !(key in service)) changes[key] = false;
        const fields = { ...(dir && { dir }), file: { services: { [name]: changes } } };
        return isEmpty(changes) ? [] : [{ kind: "compose", fields, grades: "file" }];
    });
}
