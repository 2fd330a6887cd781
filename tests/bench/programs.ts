/** Small programs that each stress another part of the emulated CPU. */
import { succeed, writeFiles } from "./measure";
import type { Run, Runner } from "./runner";

export interface Program {
    title: string;
    packs: string[];
    image: string;
    files: Record<string, string>;
    /** Runs in a container, beside the files. */
    command: string;
    /** Its whole output, as a native run prints it. */
    prints: string;
}

const JAVA = `import java.util.stream.*;

class Primes {
    public static void main(String[] args) {
        System.out.println(IntStream.range(2, 20000)
            .filter(n -> IntStream.rangeClosed(2, (int) Math.sqrt(n)).noneMatch(d -> n % d == 0))
            .sum());
    }
}
`;

const GO = `package main

import (
	"fmt"
	"slices"
)

func main() {
	squares := make([]int, 1000)
	for n := range squares {
		squares[n] = n * n % 1009
	}
	slices.Sort(squares)
	fmt.Println(squares[500])
}
`;

const PYTHON = `import math

total = 0.0
for n in range(1, 300_000):
    x = n / 1000
    total += math.sin(x) * math.exp(-x / 100) + math.sqrt(x) / (1 + x * x) + math.log(x) / n
print(f"{total:.4f}")
`;

const JAVASCRIPT = `const counts = new Int32Array(1024);
let state = 1;
for (let n = 0; n < 1e8; n++) {
    state = (Math.imul(state, 1664525) + 1013904223) | 0;
    counts[state >>> 22]++;
}
console.log(Math.max(...counts));
`;

export const programs: Record<string, Program> = {
    java: {
        title: "java Primes.java",
        packs: ["openjdk"],
        image: "openjdk:21",
        files: { "Primes.java": JAVA },
        command: "java Primes.java",
        prints: "21171191",
    },
    go: {
        title: "go build",
        packs: ["golang"],
        image: "golang:1.24",
        files: { "median.go": GO },
        command: "sh -c 'go build median.go && ./median'",
        prints: "507",
    },
    float: {
        title: "floating point in Python",
        packs: [],
        image: "python:3.13-slim",
        files: { "series.py": PYTHON },
        command: "python series.py",
        prints: "3095.8355",
    },
    jit: {
        title: "a hot loop in Node.js",
        packs: ["node"],
        image: "node:20-slim",
        files: { "loop.js": JAVASCRIPT },
        command: "node loop.js",
        prints: "98704",
    },
};

const FOLDER = "/root/bench-programs";

/** The pull is not timed. Rejects with "bench.command-failed", also after a wrong result. */
export async function runProgram(runner: Runner, { image, files, command, prints }: Program): Promise<Run> {
    await succeed(runner, `docker pull -q ${image}`);
    await writeFiles(runner, FOLDER, files);
    const run = await succeed(runner, `docker run --rm -v ${FOLDER}:/app -w /app ${image} ${command} >/tmp/printed`);
    await succeed(runner, `echo ${prints} | diff - /tmp/printed`);
    return run;
}
