import { describe, expect, test } from "vitest";
import { findLines, isDockerfile } from "../../../../../src/web/ui/inspector/layers/dockerfile-lines";

const base = ["ADD rootfs.tar / ", 'CMD ["bash"]', "ENV PATH=/usr/bin", "RUN apt-get install python"];

const flask = `# a small app
FROM python:3.13-slim
WORKDIR /app
COPY requirements.txt .
RUN pip install \\
    -r requirements.txt
COPY . .
EXPOSE 5000
CMD ["python", "app.py"]
`;

const built = [
    ...base,
    "WORKDIR /app",
    "COPY requirements.txt .",
    "RUN pip install -r requirements.txt",
    "COPY . .",
    "EXPOSE map[5000/tcp:{}]",
    'CMD ["python" "app.py"]',
];

const linesOf = (steps: string[], text: string) => {
    const found = findLines(steps, [{ path: "Dockerfile", text }]);
    return found && steps.map((_, at) => found.lines.get(at));
};

describe("the lines that made an image", () => {
    test("are found from the end, past the base image's own instructions", () => {
        expect(linesOf(built, flask)).toEqual([undefined, undefined, undefined, undefined, 3, 4, 5, 7, 8, 9]);
    });

    test("are found after the Dockerfile has been changed", () => {
        const changed = flask.replace("COPY . .\n", "ENV DEBUG=1\nCOPY . /app\n");
        expect(linesOf(built, changed)).toEqual([undefined, undefined, undefined, undefined, 3, 4, 5, 8, 9, 10]);
    });

    test("are those of the last stage, and of the stages it builds on", () => {
        const stages = `FROM gcc AS build
COPY hello.c .
RUN gcc hello.c
FROM busybox AS common
WORKDIR /srv
FROM common
COPY --from=build /a.out /hello
CMD /hello
`;
        const steps = [...base, "WORKDIR /srv", "COPY /a.out /hello", 'CMD ["/bin/sh" "-c" "/hello"]'];
        expect(linesOf(steps, stages)?.slice(base.length)).toEqual([5, 7, 8]);
    });

    test("are found for the classic builder, which notes checksums", () => {
        const steps = [...base, "WORKDIR /app", "COPY … .", "RUN pip install -r requirements.txt"];
        const text = "FROM python\nWORKDIR /app\nCOPY requirements.txt .\nRUN pip install -r requirements.txt\n";
        expect(linesOf(steps, text)?.slice(base.length)).toEqual([2, 3, 4]);
    });

    test("are not made up for an image from elsewhere", () => {
        expect(linesOf(base, flask)).toBeUndefined();
        expect(linesOf(built, "")).toBeUndefined();
        expect(linesOf(built, "FROM scratch\n")).toBeUndefined();
    });

    test("come from the file that fits best", () => {
        const other = "FROM python:3.13-slim\nWORKDIR /app\nCMD python other.py\n";
        const files = [
            { path: "other/Dockerfile", text: other },
            { path: "web/Dockerfile", text: flask },
        ];
        expect(findLines(built, files)?.path).toBe("web/Dockerfile");
    });
});

test.each([
    ["Dockerfile", true],
    ["web/Dockerfile", true],
    ["dev.Dockerfile", true],
    ["Dockerfile.dev", true],
    ["Dockerfiles.md", false],
    ["app.py", false],
])("%s is a Dockerfile: %s", (path, expected) => {
    expect(isDockerfile(path)).toBe(expected);
});
