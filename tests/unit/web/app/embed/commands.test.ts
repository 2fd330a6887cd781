import { expect, test } from "vitest";
import { commandsIn } from "../../../../../src/web/app/embed/commands";

test.each([
    ["ls\necho $ x\n", ["ls", "echo $ x"]],
    ["docker run -it busybox sh\n\n# then\ndocker ps -a\n", ["docker run -it busybox sh", "docker ps -a"]],
    ["for n in 1 2; do\n  echo $n\ndone\nls", ["for n in 1 2; do\n  echo $n\ndone", "ls"]],
    ["if true\nthen\n  ls\nfi\nf() {\n  ls\n}\nf", ["if true\nthen\n  ls\nfi", "f() {\n  ls\n}", "f"]],
    ["cat <<EOF\n# one\n\n$ two\nEOF\nls", ["cat <<EOF\n# one\n\n$ two\nEOF", "ls"]],
    ["echo 'a\nb' |\n  wc -l\r\nls", ["echo 'a\nb' |\n  wc -l", "ls"]],
    ["echo 'a\nls", ["echo 'a\nls"]],
    ["$ ls\na b\n$\n$ pwd\n/\n", ["ls", "pwd"]],
    ["$ ls \\\n> -l \\\n  -a\ntotal 0\n", ["ls \\\n-l \\\n  -a"]],
    ["# list them\n\n$ docker ps\nCONTAINER ID\n", ["docker ps"]],
    [
        "$ cat > a <<EOF\nFROM busybox\n> b\nEOF\n$ cat a\nFROM busybox",
        ["cat > a <<EOF\nFROM busybox\n> b\nEOF", "cat a"],
    ],
    ["$ cat <<'EOF'\n> one\n>\n> EOF\none\n", ["cat <<'EOF'\none\n\nEOF"]],
    ["$ for n in 1; do\n> echo $n\n> done\n1", ["for n in 1; do\necho $n\ndone"]],
    ["$ npm start\n> app@1.0.0 start\n", ["npm start"]],
    ["$ docker run -it busybox\n/ # rm -r /tmp\n$ ls", ["docker run -it busybox", "ls"]],
    ["$ docker stop <id>\nrm x\n$ ls", ["docker stop <id>", "ls"]],
    ["# only a comment", []],
])("the block %j runs %j", (block, commands) => expect(commandsIn(block)).toEqual(commands));
