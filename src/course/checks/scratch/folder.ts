/** The files and processes of a scratch run in the guest. */
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { scratchLabel, scratchName } from "../../../machine/docker/own";
import type { CheckContext } from "../check";

const ROOT = `/var/tmp/${scratchName}`;

/** The copy of the workspace. */
export const COPY = `${ROOT}/workspace`;

/** Outside the copy, where it would change the build context. */
export const COMPOSE_FILE = `${ROOT}/compose.json`;

export const environment: Readonly<Record<string, string>> = {
    SCRATCH: scratchName,
    COMPOSE_PROJECT_NAME: scratchName,
    PWD: COPY,
    PATH: `${ROOT}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`,
};

/**
 * Stands in for `docker` and labels what the script builds and runs. Without the label, a build from the cache has the id of
 * the student's image, and removing it would remove theirs if that has no tag. Unnamed containers are found by it too.
 */
const wrapper = `#!/bin/sh
PATH=\${PATH#*${ROOT}/bin:}
case "$1 $2" in
"build "* | "run "* | "create "*) verb=$1; shift; set -- "$verb" --label ${scratchLabel}=1 "$@" ;;
"image build" | "buildx build" | "builder build" | "container run" | "container create")
    group=$1 verb=$2; shift 2; set -- "$group" "$verb" --label ${scratchLabel}=1 "$@" ;;
esac
exec docker "$@"
`;

/** Absolute links into the workspace are redirected, or a write to the copy would reach the student's file. */
const copy = `set -e
rm -rf ${ROOT}
mkdir -p ${ROOT}/bin
cat > ${ROOT}/bin/docker
chmod +x ${ROOT}/bin/docker
cp -a /workspace/. ${COPY}
[ ! -f ${COPY}/.env ] || cp ${COPY}/.env ${ROOT}/.env
find ${COPY} -type l -exec sh -c 'for link; do
    target=$(readlink "$link")
    case $target in /workspace | /workspace/*) ln -sfn "${ROOT}$target" "$link" ;; esac
done' sh {} +`;

/** By their environment: a background job outlives the script, and may have left its process group. */
const kill = `for round in 1 2 3 4 5 6 7 8 9 10; do
    found=$(grep -lsa 'SCRATCH=${scratchName}' /proc/[0-9]*/environ)
    [ -n "$found" ] || break
    for file in $found; do file=\${file#/proc/}; kill -KILL "\${file%/environ}" 2>/dev/null; done
done
true`;

type Guest = Pick<CheckContext, "exec" | "signal">;

export const copyWorkspace = (guest: Guest): Promise<void> => shell(guest, copy, wrapper);
export const writeComposeFile = (guest: Guest, text: string): Promise<void> =>
    shell(guest, `cat > ${COMPOSE_FILE}`, text);
export const killProcesses = (guest: Guest): Promise<void> => shell(guest, kill);
export const removeCopy = (guest: Guest): Promise<void> => shell(guest, `rm -rf ${ROOT}`);

async function shell({ exec, signal }: Guest, script: string, stdin = ""): Promise<void> {
    const { code, stderr } = await exec(["sh", "-c", script], { stdin, signal });
    if (code !== 0)
        throw new DrydockError(
            "checks.scratch-failed",
            msg("The check could not make or remove its copy of the workspace: {reason}.", {
                reason: stderr.trim().split("\n")[0]!,
            }),
            msg("If the disk is full, free some space with `docker system prune`. Then check again."),
        );
}
