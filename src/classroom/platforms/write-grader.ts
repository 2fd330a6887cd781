/** A folder that grades one project on Linux for x86-64, with nothing installed. */
import { copyFile, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Lesson } from "../../course/format/lesson";
import type { Content } from "../../hosting/site/site-options";
import { inParallel } from "../../shared/async/parallel";
import { GRADER_FOLDER, PROJECT_FILE, projectText } from "./stored-project";

/** An upload can lose the files' modes, and a platform can mount the folder read-only. */
const GRADE = `#!/bin/sh
# Runs the project's tests on the files in a folder. --help lists the options.
case $0 in */*) here=\${0%/*}/${GRADER_FOLDER} ;; *) here=${GRADER_FOLDER} ;; esac
loader=
[ -x "$here/node" ] || loader=/lib64/ld-linux-x86-64.so.2
exec $loader "$here/node" "$here/grader.mjs" "$@"
`;

/** Status 1 also stands for a test that has failed. */
const entrypoint = (grade: string, submission: string, flag: string, results: string): string => `#!/bin/sh
sh ${grade} ${submission} --${flag} ${results} || [ -s ${results} ]
`;

const SCRIPTS = {
    grade: GRADE,
    "setup.sh": "#!/bin/sh\n# Gradescope requires this file. There is nothing to install.\n",
    run_autograder: entrypoint(
        "/autograder/source/grade",
        "/autograder/submission",
        "gradescope",
        "/autograder/results/results.json",
    ),
    "prairielearn.sh": entrypoint(
        '"$(dirname "$0")/grade"',
        "/grade/student",
        "prairielearn",
        "/grade/results/results.json",
    ),
};

/** `parts`: the programs, the VM image and the frozen projects, by path below GRADER_FOLDER. */
export async function writeGrader(out: string, project: Lesson, parts: ReadonlyMap<string, Content>): Promise<void> {
    await inParallel(4, [...parts, [PROJECT_FILE, projectText(project)] as const], async ([path, content]) => {
        const file = join(out, GRADER_FOLDER, path);
        await mkdir(dirname(file), { recursive: true });
        if (typeof content === "object" && "file" in content) await copyFile(content.file, file);
        else await writeFile(file, content, { mode: path === "node" ? 0o755 : 0o644 });
    });
    for (const [name, script] of Object.entries(SCRIPTS)) await writeFile(join(out, name), script, { mode: 0o755 });
}
