/** A course with the skeleton of `new project` and a written answer, and git as a student runs it. */
import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { projectFiles } from "../../src/authoring/lint/project-skeleton";
import { checkKinds } from "../../src/course/checks/registry";
import { packCourse } from "../../src/course/format/packaging/pack-course";

export const PROJECT = "@web/work/site";
export const ESSAY = "@web/work/essay";

const project = projectFiles("work/site", "A web site");

export const projectSources = {
    "course.yaml": "id: web\ntitle: Web\nsummary: One project.\n",
    "01-work/part.yaml": "id: work\ntitle: Work\nsummary: To be marked.\n",
    ...Object.fromEntries(Object.entries(project).map(([path, text]) => [`01-work/01-site/${path}`, text])),
    "01-work/02-essay/lesson.md": `---
id: work/essay
title: An essay
summary: One written answer.
version: 1
difficulty: beginner
minutes: 5
objectives: [explain]
---
## Explain {#explain}

{question: why}
`,
    "01-work/02-essay/checks.yaml": `explain:
  goal: an explanation
  points: 4
  manual: true
  questions:
    why: { ask: Why are images layered? }
`,
    "01-work/02-essay/solve.sh": "## step: explain\n#: answer why = To share them.\n",
};

export const projectCourse = packCourse(
    new Map(Object.entries(projectSources).map(([path, text]) => [`lessons/${path}`, text])),
    checkKinds,
);

/** For `ServerOptions.courses`. */
export const servedProject = {
    ids: ["web"],
    file: async (_id: string, path: string) => projectCourse.files.get(`lessons/${path}`),
};

/** The reference solution's files. */
export const rightFiles: Record<string, string> = Object.fromEntries(
    Object.entries(project).flatMap(([path, text]) => (path.startsWith("solution/") ? [[path.slice(9), text]] : [])),
);

export function writeFiles(folder: string, files: Record<string, string | Uint8Array>): string {
    for (const [path, content] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
    }
    return folder;
}

export async function git(cwd: string, args: string[], more: NodeJS.ProcessEnv = {}): Promise<string> {
    const env = {
        PATH: process.env.PATH,
        GIT_CONFIG_NOSYSTEM: "1",
        GIT_CONFIG_GLOBAL: "/dev/null",
        GIT_TERMINAL_PROMPT: "0",
        ...more,
    };
    const identity = ["-c", "user.name=Tester", "-c", "user.email=tester@example.org", "-c", "pull.rebase=false"];
    return (await promisify(execFile)("git", [...identity, ...args], { cwd, env })).stdout.trim();
}

/** Resolves to the commit. */
export async function commit(
    folder: string,
    files: Record<string, string | Uint8Array>,
    env?: NodeJS.ProcessEnv,
): Promise<string> {
    await git(writeFiles(folder, files), ["add", "--all"]);
    await git(folder, ["commit", "--message", `Change ${Object.keys(files)[0]}`], env);
    return git(folder, ["rev-parse", "HEAD"]);
}

export const withPassword = (address: string, password: string): string =>
    address.replace("://", `://student:${password}@`);
