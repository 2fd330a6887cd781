import { describe, expect, test } from "vitest";
import { composeHints } from "../../../../../src/course/checks/kinds/compose/hints";

const files = (...paths: string[]) => paths.map(path => ({ path, kind: "file" as const }));

/** Each hint as "marked text: message". */
const hints = (text: string, { path = "compose.yaml", entries = files() } = {}) =>
    composeHints(text, path, entries).map(({ from, to, message }) => `${text.slice(from, to)}: ${message}`);

describe("hints in a compose file", () => {
    test("a file that is in order has none", () => {
        const text = `
services:
  web:
    build: ./web
    ports: ["8000:80", "127.0.0.1:8001:80", "53:53/udp", "53:53"]
    depends_on: { db: { condition: service_healthy } }
    networks: [front, default]
    secrets: [token]
  db:
    image: redis
    volumes: [data:/data, ./conf:/conf, /anonymous, "$HOME:/home"]
    ports: ["127.0.0.2:8001:80", "80"]
networks: { front: }
volumes: { data: }
secrets: { token: { file: token.txt } }
`;
        expect(hints(text, { entries: files("web/Dockerfile") })).toEqual([]);
    });

    test("a service that does not exist, in both spellings of depends_on", () => {
        const text = (how: string) =>
            `services:\n  web:\n    image: a\n    depends_on: ${how}\n  redis:\n    image: b\n`;
        expect(hints(text("[redsi]"))).toEqual([
            'redsi: There is no service "redsi" in this file. Did you mean "redis"?',
        ]);
        expect(hints(text("{ cache: { condition: service_started } }"))).toEqual([
            'cache: There is no service "cache" in this file.',
        ]);
        expect(hints(text("{ cache: { condition: service_started, required: false } }"))).toEqual([]);
    });

    test("what is not declared at the top", () => {
        const text = `services:
  web:
    image: a
    volumes:
      - data:/data
      - type: volume
        source: logs
        target: /logs
    networks:
      - back
volumes:
  date:
`;
        expect(hints(text)).toEqual([
            expect.stringMatching(/^data:\/data: The volume "data" is not declared\. Did you mean "date"\?/),
            expect.stringMatching(/^type: The volume "logs" is not declared\./),
            expect.stringMatching(/^back: The network "back" is not declared\./),
        ]);
    });

    test("an override or a file with include may lean on another one", () => {
        const text = "services:\n  web:\n    depends_on: [db]\n    volumes: [data:/data]\n";
        expect(hints(text)).toHaveLength(2);
        expect(hints(text, { path: "compose.override.yaml" })).toEqual([]);
        expect(hints(`include: [db.yaml]\n${text}`)).toEqual([]);
    });

    test("a folder without a Dockerfile, seen from the file's own folder", () => {
        const text = "services:\n  web:\n    build: ../api\n";
        const look = (...paths: string[]) => hints(text, { path: "app/compose.yaml", entries: files(...paths) });
        expect(look("app/Dockerfile")).toEqual([
            expect.stringMatching(/^\.\.\/api: There is no folder api in the workspace\./),
        ]);
        expect(look("api/main.py")).toEqual([
            "../api: There is no api/Dockerfile in the workspace, so this service cannot be built.",
        ]);
        expect(look("api/Dockerfile")).toEqual([]);
    });

    test("a Dockerfile of another name, and builds that need none here", () => {
        const build = (how: string) =>
            hints(`services:\n  web:\n    build: ${how}\n`, { entries: files("Dockerfile") });
        expect(build("{ context: ., dockerfile: web.Dockerfile }")).toEqual([
            "web.Dockerfile: There is no web.Dockerfile in the workspace, so this service cannot be built.",
        ]);
        expect(build(".")).toEqual([]);
        expect(build('{ context: ., dockerfile_inline: "FROM a" }')).toEqual([]);
        for (const elsewhere of ["https://example.org/a.git", "/srv/app", "../..", "$FOLDER"])
            expect(build(elsewhere)).toEqual([]);
    });

    test("one port for two services, also within a range, but not with profiles", () => {
        const two = (one: string, other: string, more = "") =>
            hints(
                `services:\n  web:\n    image: a\n    ports: ["${one}"]\n  shop:\n    image: b\n    ports: ["${other}"]\n${more}`,
            );
        const message = 'The service "web" already publishes port 8000.';
        expect(two("8000:80", "8000:5000")).toEqual([expect.stringContaining(`"8000:5000": ${message}`)]);
        expect(two("8000:80", "127.0.0.1:7998-8001:80-83")).toEqual([expect.stringContaining(message)]);
        expect(two("8000:80", "8000:80/udp")).toEqual([]);
        expect(two("8000:80", "8000:80", "    profiles: [shop]\n")).toEqual([]);
    });

    test("anchors and merges are followed", () => {
        const text = `x-common: &common
  depends_on: [db]
services:
  web:
    <<: *common
    image: a
`;
        expect(hints(text)).toEqual([expect.stringContaining('There is no service "db"')]);
    });

    test.each(["", "services:", "- a", "services: [a", "services:\n  web:\n", "a: &a [*a]"])("nothing about %j", text =>
        expect(hints(text)).toEqual([]),
    );
});
