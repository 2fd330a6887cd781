import { expect, test } from "vitest";
import { interpret, parentOf } from "../../../../../src/image/builder/hub/dockerfile";

const PARENT = { Env: ["PATH=/bin", "A=1"], Cmd: ["bash"], Labels: { title: "debian", kept: "yes" } };
const read = (...lines: string[]) => interpret(["FROM debian", ...lines].join("\n"), PARENT, { VERSION: "8.0" });

test("the parent is the name after FROM, and scratch is none", () => {
    expect(parentOf("# a comment\nFROM debian:trixie-slim\n")).toBe("debian:trixie-slim");
    expect(parentOf("FROM scratch")).toBeUndefined();
    expect(() => parentOf("FROM debian AS build")).toThrow("no plain FROM");
    expect(() => parentOf("")).toThrow("no plain FROM");
});

test("an image without a parent gets Docker's PATH", () => {
    expect(interpret("FROM scratch", undefined, {}).settings).toEqual({
        Env: ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"],
    });
});

test("settings are added to the parent's, which stay unchanged", () => {
    const before = structuredClone(PARENT);
    const { settings } = read(
        "ARG VERSION",
        'LABEL title="redis" \\',
        '      about="Debian\'s Redis ${VERSION}"',
        "ENV PATH=/opt/bin:$PATH B=${VERSION}",
        "EXPOSE 80 443/udp",
        'VOLUME ["/a", "/b"]',
        "VOLUME /c",
        "WORKDIR /srv",
        "WORKDIR www",
        "USER redis",
        "STOPSIGNAL SIGQUIT",
    );
    expect(settings).toEqual({
        Env: ["PATH=/opt/bin:/bin", "A=1", "B=8.0"],
        Cmd: ["bash"],
        Labels: { title: "redis", kept: "yes", about: "Debian's Redis 8.0" },
        ExposedPorts: { "80/tcp": {}, "443/udp": {} },
        Volumes: { "/a": {}, "/b": {}, "/c": {} },
        WorkingDir: "/srv/www",
        User: "redis",
        StopSignal: "SIGQUIT",
    });
    expect(PARENT).toEqual(before);
});

test("an argument counts only after its ARG, and a variable has its value from before the instruction", () => {
    const { Env } = read("ENV EARLY=$VERSION", "ARG VERSION=1", "ARG B=2", "ENV A=$VERSION-$B OLD=$A").settings;
    expect(Env).toEqual(["PATH=/bin", "A=8.0-2", "EARLY=", "OLD=1"]);
});

test("ENTRYPOINT drops the parent's CMD, but not the image's own", () => {
    expect(read('ENTRYPOINT ["serve"]').settings).not.toHaveProperty("Cmd");
    expect(read('CMD ["-g", "daemon  off;", "$A"]', 'ENTRYPOINT ["serve"]').settings).toMatchObject({
        Entrypoint: ["serve"],
        Cmd: ["-g", "daemon  off;", "$A"],
    });
});

test("a command that is no JSON list runs in a shell", () => {
    expect(read("CMD [ -e /a ] && echo $A").settings.Cmd).toEqual(["/bin/sh", "-c", "[ -e /a ] && echo $A"]);
});

test("instructions that change files become steps, in their order", () => {
    const { steps, lines } = read("WORKDIR /srv", "COPY --chmod=755 --chown=1:2 a \\", "  b .", "RUN x.ts", "COPY c d");
    expect(steps).toEqual([
        { kind: "folder", path: "/srv" },
        { kind: "copy", sources: ["a", "b"], target: "/srv/", mode: 0o755, owner: "1:2" },
        { kind: "run", command: "x.ts" },
        { kind: "copy", sources: ["c"], target: "/srv/d" },
    ]);
    expect(lines).toEqual(["WORKDIR /srv", "COPY --chmod=755 --chown=1:2 a b .", "RUN x.ts", "COPY c d"]);
});

test.each([
    "ADD a.tar /",
    "FROM scratch",
    "HEALTHCHECK NONE",
    "COPY --from=build /a /a",
    "COPY --chmod=u+x a /a",
    "RUN --mount=type=cache,target=/a x.ts",
    "COPY *.sh /bin/",
    "COPY a b /file",
    "COPY a",
    "ENV A=${B:-c}",
    "ENV A='$B'",
    "ENV A",
    "USER",
])("%s is refused, by name", line => {
    expect(() => read(line)).toThrow(`has \`${line}\`, which`);
});
