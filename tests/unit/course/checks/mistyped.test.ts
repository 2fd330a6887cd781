import { expect, test } from "vitest";
import { meant } from "../../../../src/course/checks/explain/mistyped";

test.each<[typed: string, code: number, command: string | undefined]>([
    ["dokcer ps -a", 127, "docker ps -a"],
    ["dockerps", 127, "docker ps"],
    ["docker-build .", 127, "docker build ."],
    ["docker rnu busybox", 1, "docker run busybox"],
    ["$ docker ps", 127, "docker ps"],
    ["root@drydock:/workspace# docker ps", 127, "docker ps"],
    ["# docker ps", 0, "docker ps"],
    ["> docker ps", 0, "docker ps"],
    ["docker run –d —name web busybox", 125, "docker run -d --name web busybox"],
    ["docker run busybox echo “hi”", 0, 'docker run busybox echo "hi"'],
    // nothing to mend, or nobody knows what
    ["docker ps", 0, undefined],
    ["docker ps nonsense", 1, undefined],
    ["docker run --nmae web busybox", 125, undefined],
    ["# a note to myself", 0, undefined],
    ["> notes.txt", 0, undefined],
    ["myprogram --x", 127, undefined],
    ["ls – | wc", 0, undefined],
    ["", 0, undefined],
])("%s (status %i): %s", (command, code, wanted) => {
    expect(meant({ command, code })?.command).toBe(wanted);
});
