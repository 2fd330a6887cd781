import type { Lesson } from "../lesson";
import { lessonText } from "./lesson-text";

/** Commands that ask one of the sandbox's package indexes, by the index's folder in the VM image. */
const clients = {
    debian: /\b(apt|apt-get|apk) (-\S+ )*(update|install|add)\b/,
    node: /\b(npm (install|i|ci|add)|npx|yarn|pnpm|corepack)\b/,
    go: /\bgo (get|install|mod)\b/,
    conda: /\bmicromamba (install|create)\b/,
    // what Drydock's own lessons install beyond the core's Python packages, and the tools that need the published wheels
    pip: /\b(prometheus[-_]client|cassandra-driver|pip install( [\w-]+)* docker|uvx|(uv|poetry) (add|install|lock|pip|run|sync))\b/,
};

/** The indexes that a command anywhere in the lesson asks. The core's Python index is left out: every image has it. */
export function indexesUsedBy(lesson: Lesson): string[] {
    const words = lessonText(lesson);
    return Object.entries(clients).flatMap(([index, client]) =>
        client.test(words) || lesson.withheld?.indexes.includes(index) ? [index] : [],
    );
}

/** The Debian packages that an `apt-get install` anywhere in the lesson names, and some words of its prose. */
export function debsNamedBy(lesson: Lesson): string[] {
    const commands = JSON.stringify(lesson, (_, value: unknown) => (ArrayBuffer.isView(value) ? undefined : value));
    const installs = commands.matchAll(/\bapt(?:-get)? (?:-\S+ )*install((?: +[a-z0-9.+-]+)+)/g);
    return [...new Set([...installs].flatMap(([, names]) => names!.trim().split(/ +/)))].filter(
        name => name[0] !== "-",
    );
}
