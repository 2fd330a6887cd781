/** A state of the machine for each way in which a check can fail; compose and service have files of their own. */
import { DrydockError } from "../../../../../src/shared/errors";
import { port, type FakeContainer, type World } from "../fakes";

export type SentenceCase = [code: string, kind: string, fields: object, world: World];

const flask = "docker-flask:1.0";
const web = (more: Partial<FakeContainer> = {}): World => ({
    images: [{ tags: [flask] }],
    containers: [{ name: "web", ...more }],
});
const runs = { image: flask, state: "running" };
const clock = { name: "clock", image: "busybox", state: "running" };
const ended = (more: Partial<FakeContainer> = {}) => web({ state: "exited", exitCode: 1, ...more });

const container: SentenceCase[] = [
    ["container.missing", "container", clock, { images: [{ tags: ["busybox:latest"] }] }],
    ["container.missing", "container", runs, {}],
    [
        "container.missing",
        "container",
        runs,
        {
            images: [{ tags: [flask] }],
            commands: [[`docker run -d --nmae web ${flask}`, 125, "unknown flag: --nmae\nSee 'docker run --help'."]],
        },
    ],
    [
        "container.missing",
        "container",
        clock,
        {
            images: [{ tags: ["busybox:latest"] }],
            commands: [
                [
                    "docker run -d --name clock busybox",
                    125,
                    "docker: Error response from daemon: pull access denied, invalid reference format",
                ],
            ],
        },
    ],
    [
        "container.gone",
        "container",
        clock,
        {
            events: [
                { type: "container", action: "die", attributes: { name: "clock", image: "busybox", exitCode: "0" } },
            ],
        },
    ],
    ["container.other-name", "container", clock, { containers: [{ name: "quirky_kilby", image: "busybox" }] }],
    ["container.other-image", "container", runs, web({ image: "docker-flask:latest", imageId: "sha256:other" })],
    ["container.wrong-image", "container", clock, { containers: [{ name: "clock", image: "debian" }] }],
    ["container.old-image", "container", runs, web({ imageId: "sha256:older" })],
    ["container.exited", "container", runs, ended({ log: "ModuleNotFoundError: No module named 'flask'" })],
    ["container.exited", "container", runs, ended({ log: "Killed by a bug" })],
    ["container.exited", "container", clock, { containers: [{ ...clock, state: "exited", exitCode: 0 }] }],
    ["container.exited", "container", runs, ended({ exitCode: 2, command: ["-p", "5000:5000"] })],
    [
        "container.interrupted",
        "container",
        runs,
        {
            ...ended({ exitCode: 0 }),
            commands: [[`docker run --name web ${flask}`, 0, " * Running on http://127.0.0.1:5000\n^C"]],
        },
    ],
    ["container.stopped", "container", runs, ended({ exitCode: 137 })],
    [
        "container.holds-terminal",
        "container",
        { ...runs, background: true },
        { ...web(), running: [[`docker run --name web ${flask}`]] },
    ],
    ["container.out-of-memory", "container", runs, ended({ exitCode: 137, oomKilled: true, memoryLimit: 16 << 20 })],
    [
        "container.port-taken",
        "container",
        runs,
        {
            containers: [
                { name: "old", image: "nginx", ports: [port(5000, 80)], created: 1 },
                {
                    name: "web",
                    state: "created",
                    created: 2,
                    error: "Bind for 0.0.0.0:5000 failed: port is already allocated",
                },
            ],
        },
    ],
    [
        "container.program-missing",
        "container",
        runs,
        web({ state: "created", error: "crun: executable file `pyton` not found in $PATH" }),
    ],
    ["container.not-started", "container", runs, web({ state: "created" })],
    ["container.not-started", "container", runs, web({ state: "created", error: "something odd" })],
    [
        "container.restarting",
        "container",
        runs,
        ended({ state: "restarting", log: "NameError: name 'ap' is not defined" }),
    ],
    ["container.paused", "container", runs, web({ state: "paused" })],
    ["container.running", "container", { name: "web", state: "exited" }, web()],
    ["container.running", "container", { name: "web", exitCode: 3 }, web()],
    ["container.wrong-state", "container", { name: "web", state: "paused" }, ended()],
    ["container.wrong-exit-code", "container", { name: "web", exitCode: 3 }, ended()],
    [
        "container.not-published",
        "container",
        { ...runs, publishes: { 5000: 5000 } },
        web({ ports: [port(undefined, 5000)] }),
    ],
    [
        "container.published-elsewhere",
        "container",
        { ...runs, publishes: { 5000: 5000 } },
        web({ ports: [port(8000, 5000)] }),
    ],
    [
        "container.published-elsewhere",
        "container",
        { ...runs, publishes: { 8000: 5000 } },
        web({ ports: [port(5000, 8000)] }),
    ],
    [
        "container.wrong-inside-port",
        "container",
        { ...runs, publishes: { 5000: 5000 } },
        web({ ports: [port(5000, 80)] }),
    ],
    [
        "container.port-held-by-another",
        "container",
        { ...runs, publishes: { 5000: 5000 } },
        { containers: [{ name: "old", image: "nginx", ports: [port(5000, 80)] }, { name: "web" }] },
    ],
    [
        "container.wrong-command",
        "container",
        { name: "web", command: ["python", "app.py"] },
        web({ entrypoint: ["python"], command: ["main.py"] }),
    ],
    ["container.wrong-env", "container", { name: "web", env: { GREETING: "hello" } }, web()],
    ["container.wrong-mount", "container", { name: "web", mounts: { "/data": "counter-vol" } }, web()],
    [
        "container.wrong-network",
        "container",
        { name: "web", networks: "front" },
        web({ networks: { bridge: { address: "", aliases: [] } } }),
    ],
    ["container.wrong-label", "container", { name: "web", labels: { course: "docker" } }, web()],
    ["container.wrong-memory", "container", { name: "web", memory: 64 }, web()],
    ["container.wrong-restart", "container", { name: "web", restart: "always" }, web()],
    ["container.wrong-health", "container", { name: "web", health: "healthy" }, web({ health: "starting" })],
    ["container.wrong-health", "container", { name: "web", health: "healthy" }, web({ health: "none" })],
    [
        "container.wrong-health",
        "container",
        { name: "web", health: "healthy" },
        web({ health: "unhealthy", log: "no database" }),
    ],
    ["container.still-there", "container", { name: "web", count: 0 }, web()],
    ["container.too-many", "container", { ...runs, count: 1 }, { containers: [{ name: "web" }, { name: "web2" }] }],
    ["container.too-few", "container", { ...runs, count: 2 }, web()],
];

const built = (more: object = {}): World => ({
    images: [{ tags: [flask], entrypoint: ["python"], command: ["app.py"], ...more }],
});
const build = `docker build -t ${flask} .`;
const failed = (printed: string, command = build, files: Record<string, string> = {}): World => ({
    commands: [[command, 1, printed]],
    files,
});

const image: SentenceCase[] = [
    ["image.missing", "image", { ref: flask }, {}],
    ["image.missing", "image", { ref: flask }, { commands: [["docker build .", 0]] }],
    ["image.missing", "image", { ref: flask }, { commands: [["docker build -t web .", 0]] }],
    ["image.building", "image", { ref: flask }, { running: [[build]] }],
    [
        "image.build-failed",
        "image",
        { ref: flask },
        failed(
            'ERROR: failed to solve: python:3.13-slim: Get "https://registry-1.docker.io/v2/": TLS handshake timeout',
        ),
    ],
    [
        "image.build-failed",
        "image",
        { ref: flask },
        failed(
            "ERROR: \"docker buildx build\" requires exactly 1 argument.\nSee 'docker buildx build --help'.",
            `docker build -t ${flask}`,
        ),
    ],
    [
        "image.build-failed",
        "image",
        { ref: flask },
        failed("ERROR: failed to solve: failed to read dockerfile: open Dockerfile: no such file or directory"),
    ],
    [
        "image.build-failed",
        "image",
        { ref: flask },
        failed("ERROR: failed to solve: failed to read dockerfile: open Dockerfile: no such file or directory", build, {
            Dockerfile: "FROM x",
        }),
    ],
    [
        "image.build-failed",
        "image",
        { ref: flask },
        failed("ERROR: failed to solve: dockerfile parse error on line 2: unknown instruction: WORKDRI"),
    ],
    [
        "image.build-failed",
        "image",
        { ref: flask },
        failed('ERROR: failed to solve: failed to compute cache key: "/requirements.txt": not found'),
    ],
    [
        "image.build-failed",
        "image",
        { ref: flask },
        failed(
            'ERROR: failed to solve: process "/bin/sh -c pip install -r requirements.txt" did not complete successfully: exit code: 1',
        ),
    ],
    ["image.build-failed", "image", { ref: flask }, { commands: [[build, 130, "^C"]] }],
    [
        "image.build-failed",
        "image",
        { ref: flask },
        {
            commands: [[build, 1]],
            missed: [["python:3.8", "python:3.8 is not in this sandbox. Nearest: python:3.13-slim.", 0]],
        },
    ],
    ["image.build-failed", "image", { ref: flask }, failed("something odd")],
    [
        "image.removed",
        "image",
        { ref: flask },
        { commands: [[build, 0]], events: [{ type: "image", action: "tag", attributes: { name: flask } }] },
    ],
    [
        "image.removed",
        "image",
        { ref: "redis:8" },
        { events: [{ type: "image", action: "pull", attributes: { name: "redis:8" } }] },
    ],
    ["image.other-tag", "image", { ref: flask }, { images: [{ tags: ["docker-flask:latest"] }] }],
    ["image.similar-name", "image", { ref: flask }, { images: [{ tags: ["docker-falsk:1.0"] }] }],
    ["image.still-there", "image", { ref: flask, exists: false }, built()],
    ["image.no-entrypoint", "image", { ref: flask, entrypoint: ["python"] }, built({ entrypoint: [] })],
    ["image.wrong-entrypoint", "image", { ref: flask, entrypoint: ["python"] }, built({ entrypoint: ["node"] })],
    ["image.no-command", "image", { ref: flask, cmd: ["app.py"] }, built({ command: [] })],
    ["image.wrong-command", "image", { ref: flask, cmd: ["app.py"] }, built({ command: ["main.py"] })],
    ["image.shell-form", "image", { ref: flask, cmd: ["app.py"] }, built({ command: ["/bin/sh", "-c", "app.py"] })],
    ["image.wrong-workdir", "image", { ref: flask, workdir: "/app" }, built()],
    ["image.wrong-env", "image", { ref: flask, env: { PORT: 80 } }, built()],
    ["image.not-exposed", "image", { ref: flask, exposes: 5000 }, built()],
    ["image.wrong-label", "image", { ref: flask, labels: { course: "docker" } }, built()],
    ["image.wrong-user", "image", { ref: flask, user: "web" }, built()],
    ["image.wrong-architecture", "image", { ref: flask, architecture: "amd64" }, built({ architecture: "arm64" })],
    ["image.too-large", "image", { ref: flask, smaller: 50 }, built()],
    ["image.too-many-layers", "image", { ref: flask, layers: 1 }, built()],
    ["image.wrong-history", "image", { ref: flask, history: "apt-get" }, built()],
];

const front = { id: "1", name: "front", driver: "bridge", subnets: ["172.18.0.0/16"], containers: {}, labels: {} };
const data = { name: "data", driver: "local", mountpoint: "/v", labels: {} };

const others: SentenceCase[] = [
    ["network.missing", "network", { name: "front" }, { networks: [{ ...front, name: "bridge" }] }],
    ["network.missing", "network", { name: "front" }, { networks: [{ ...front, name: "fornt" }] }],
    ["network.still-there", "network", { name: "front", exists: false }, { networks: [front] }],
    ["network.wrong-driver", "network", { name: "front", driver: "overlay" }, { networks: [front] }],
    ["network.wrong-subnet", "network", { name: "front", subnet: "172.28.0.0/16" }, { networks: [front] }],
    ["network.not-joined", "network", { name: "front", containers: ["web"] }, { networks: [front] }],
    ["volume.missing", "volume", { name: "data" }, {}],
    ["volume.still-there", "volume", { name: "data", exists: false }, { volumes: [data] }],
    ["volume.wrong-label", "volume", { name: "data", labels: { part: "shop" } }, { volumes: [data] }],
    ["volume.not-mounted", "volume", { name: "data", containers: ["web"] }, { volumes: [data], ...web() }],
];

const page = { port: 5000, contains: "Docker and Flask are working!", wait: 0 };
const app: FakeContainer = { name: "web", ports: [port(5000, 5000)], pid: 42, log: " * Running" };
const answers = (body: string, init?: ResponseInit): World => ({
    containers: [app],
    http: () => new Response(body, init),
});
const silent = () => Promise.reject(new DrydockError("agent.bad-reply", "EOF", ""));
const listens = (address: string) => () => ({ stdout: `   0: ${address} 00000000:0000 0A 0 0 0\n` });

const http: SentenceCase[] = [
    ["http.refused", "http", page, {}],
    ["http.refused", "http", page, { containers: [{ ...app, ports: [port(8000, 5000)] }] }],
    ["http.exited", "http", page, { containers: [{ ...app, state: "exited", exitCode: 1 }] }],
    ["http.no-answer", "http", page, { containers: [app], http: silent }],
    ["http.only-inside", "http", page, { containers: [app], http: silent, exec: listens("0100007F:1388") }],
    ["http.other-port", "http", page, { containers: [app], http: silent, exec: listens("00000000:1F90") }],
    [
        "http.timeout",
        "http",
        page,
        { containers: [app], http: () => Promise.reject(new DrydockError("http.timeout", "No reply.", "")) },
    ],
    ["http.not-found", "http", { ...page, path: "/hello" }, answers("Not Found", { status: 404 })],
    ["http.not-allowed", "http", { ...page, method: "POST" }, answers("", { status: 405 })],
    [
        "http.server-error",
        "http",
        page,
        { ...answers("oops", { status: 500 }), containers: [{ ...app, log: "NameError: name 'x' is not defined" }] },
    ],
    ["http.wrong-status", "http", page, answers("", { status: 302, headers: { Location: "/login" } })],
    ["http.wrong-text", "http", page, answers("Hello")],
    ["http.wrong-text", "http", page, answers("docker and flask are working")],
    [
        "http.wrong-text",
        "http",
        { port: 5000, matches: "^\\d+$", wanted: "a page with the number of visitors" },
        answers("Hello"),
    ],
    [
        "http.wrong-header",
        "http",
        { port: 5000, header: { Server: "^nginx" }, wanted: "an answer that comes from nginx" },
        answers("Hello"),
    ],
];

const dockerfile = (text: string): World => ({ files: { Dockerfile: text } });
const instruction = (wanted: object) => ({ path: "Dockerfile", instruction: wanted });

const file: SentenceCase[] = [
    ["file.missing", "file", { path: "app.py" }, {}],
    ["file.other-case", "file", { path: "Dockerfile" }, { files: { dockerfile: "x" } }],
    ["file.other-folder", "file", { path: "app.py" }, { files: { "src/app.py": "x" } }],
    ["file.similar-name", "file", { path: "Dockerfile" }, { files: { "Dockerfile.txt": "x" } }],
    ["file.is-folder", "file", { path: "app" }, { files: { "app/x.py": "x" } }],
    ["file.still-there", "file", { path: "old.py", exists: false }, { files: { "old.py": "x" } }],
    ["file.empty", "file", { path: "app.py" }, { files: { "app.py": "\n" } }],
    ["file.lacks-text", "file", { path: "app.py", contains: "Flask" }, { files: { "app.py": "import os" } }],
    ["file.lacks-text", "file", { path: "app.py", contains: "Flask" }, { files: { "app.py": "import flask" } }],
    ["file.holds-text", "file", { path: "a.txt", lacks: "latest" }, { files: { "a.txt": "FROM a:latest" } }],
    [
        "file.no-match",
        "file",
        { path: "app.py", matches: "host=", wanted: '`host="0.0.0.0"` in `app.run`' },
        { files: { "app.py": "app.run()" } },
    ],
    ["file.no-match", "file", { path: "app.py", matches: "host=" }, { files: { "app.py": "app.run()" } }],
    ["file.unknown-instruction", "file", instruction({ name: "RUN" }), dockerfile("FROM a\nRNU ls")],
    ["file.no-arguments", "file", instruction({ name: "RUN" }), dockerfile("FROM a\nRUN")],
    ["file.no-destination", "file", instruction({ name: "COPY" }), dockerfile("FROM a\nCOPY requirements.txt")],
    ["file.broken-list", "file", instruction({ name: "CMD" }), dockerfile("FROM a\nCMD ['app.py']")],
    ["file.no-from", "file", instruction({ name: "RUN" }), dockerfile("RUN ls")],
    ["file.no-instruction", "file", instruction({ name: "WORKDIR", arguments: "/app" }), dockerfile("FROM a")],
    [
        "file.wrong-arguments",
        "file",
        instruction({ name: "FROM", matches: "^python:3\\.13", wanted: "FROM python:3.13-slim" }),
        dockerfile("FROM python:3.8"),
    ],
    ["file.wrong-form", "file", instruction({ name: "CMD", form: "exec" }), dockerfile("FROM a\nCMD python app.py")],
    [
        "file.wrong-order",
        "file",
        instruction({ name: "COPY", contains: "requirements.txt", before: "RUN pip install" }),
        dockerfile("FROM a\nRUN pip install flask\nCOPY requirements.txt ."),
    ],
    ["file.wrong-count", "file", instruction({ name: "RUN", count: 1 }), dockerfile("FROM a\nRUN ls\nRUN ls")],
];

const ls = { in: "web", argv: ["ls", "/tmp/here"] };
const ignoring = { path: ".dockerignore", ignores: "debug.log", keeps: "index.html" };
const backup = { name: "a backup of the database", run: "test -s dump.sql" };

const reported = (outcome: "failed" | "skipped") => ({
    suiteReport: { tests: [{ name: "test_health", groups: [], outcome, message: "assert 500 == 200", details: "" }] },
});

const programs: SentenceCase[] = [
    ["test.failed", "test", { name: "test_health" }, reported("failed")],
    ["test.skipped", "test", { name: "test_health" }, reported("skipped")],
    ["test.missing", "test", { name: "test_count" }, reported("failed")],
    ["exec.no-container", "exec", ls, {}],
    ["exec.not-running", "exec", ls, ended()],
    ["exec.not-found", "exec", ls, { ...web(), exec: () => ({ code: 127 }) }],
    ["exec.wrong-code", "exec", ls, { ...web(), exec: () => ({ code: 1 }) }],
    [
        "exec.wrong-code",
        "exec",
        { ...ls, wanted: "the file `/tmp/here` in the container web" },
        { ...web(), exec: () => ({ code: 1 }) },
    ],
    ["exec.wrong-output", "exec", { ...ls, stdout: "x" }, { ...web(), exec: () => ({ stdout: "y" }) }],
    [
        "exec.wrong-output",
        "exec",
        { ...ls, stdout: "x", wanted: "a number of visitors above 99" },
        { ...web(), exec: () => ({ stdout: "7" }) },
    ],
    ["file.bad-ignore-pattern", "file", ignoring, { files: { ".dockerignore": "[a" } }],
    ["file.not-ignored", "file", ignoring, { files: { ".dockerignore": "*.tmp" } }],
    ["file.not-ignored", "file", ignoring, { files: { ".dockerignore": "*.log\n!debug.*" } }],
    ["file.ignored", "file", ignoring, { files: { ".dockerignore": "*" } }],
    ["script.failed", "script", backup, { exec: () => ({ code: 1 }) }],
    [
        "script.failed",
        "script",
        backup,
        { exec: () => ({ code: 1, stdout: "dump.sql is empty. Was the database running?" }) },
    ],
    [
        "script.bad-compose-file",
        "script",
        { ...backup, scratch: "compose" },
        { exec: argv => (argv.includes("config") ? { code: 15, stderr: "no configuration file provided" } : {}) },
    ],
    ["script.no-container", "script", { ...backup, in: "db" }, {}],
    ["script.not-running", "script", { ...backup, in: "web" }, ended()],
    ["script.cannot-start", "script", backup, { exec: () => ({ code: 2, stderr: "sh: 1: Syntax error: unexpected" }) }],
    [
        "script.timeout",
        "script",
        backup,
        {
            exec: () => {
                throw new DrydockError("script.timeout", "It did not end.", "");
            },
        },
    ],
];

const stop = { type: "container", action: "stop", attributes: { name: "clock" } };
const happened = (action: string, attributes: Record<string, string>, time = 1) => ({
    type: "container",
    action,
    attributes,
    time,
});

const happenings: SentenceCase[] = [
    ["event.never", "event", stop, {}],
    [
        "event.never",
        "event",
        { type: "container", action: "destroy", attributes: { "com.docker.compose.service": "web" } },
        {},
    ],
    ["event.never", "event", { type: "container", action: "health_status: unhealthy" }, {}],
    [
        "event.earlier",
        "event",
        stop,
        { events: [happened("stop", { name: "clock" }, 0)], commands: [["docker stop clock", 0]], earlier: 1 },
    ],
    ["event.other", "event", stop, { events: [happened("stop", { name: "web" })] }],
    ["event.other-way", "event", stop, { events: [happened("die", { name: "clock", exitCode: "137" })] }],
    ["event.too-few", "event", { ...stop, count: 2 }, { events: [happened("stop", { name: "clock" })] }],
    ["command.never-ran", "command", { ran: "docker ps -a" }, {}],
    ["command.never-ran", "command", { matches: "logs", wanted: "`docker logs clock`" }, { commands: [["ls", 0]] }],
    ["command.never-ran", "command", { ran: "docker ps" }, { running: [["docker run -p 5000:5000 docker-flask:1.0"]] }],
    ["command.earlier", "command", { ran: "docker ps -a" }, { commands: [["docker ps -a", 0]], earlier: 1 }],
    ["command.almost", "command", { ran: "docker ps -a" }, { commands: [["docker ps", 0]] }],
    ["command.almost", "command", { ran: "docker stop clock" }, { commands: [["docker kill clock", 0]] }],
    ["command.mistyped", "command", { ran: "docker ps" }, { commands: [["dokcer ps", 127]] }],
    ["command.mistyped", "command", { ran: "docker ps" }, { commands: [["$ docker ps", 127]] }],
    ["command.mistyped", "command", { ran: "docker ps" }, { commands: [["# docker ps", 0]] }],
    ["command.mistyped", "command", { ran: "docker run -d busybox" }, { commands: [["docker run –d busybox", 125]] }],
    ["command.running", "command", { ran: "docker build ." }, { running: [["docker build ."]] }],
    [
        "command.failed",
        "command",
        { ran: "docker stop clock" },
        { commands: [["docker stop clock", 1, "Error response from daemon: No such container: clock"]] },
    ],
    [
        "command.failed",
        "command",
        { ran: "docker run -p 5000:5000 a" },
        {
            commands: [["docker run -p 5000:5000 a", 125, "Bind for 0.0.0.0:5000 failed: port is already allocated."]],
            containers: [{ name: "old", ports: [port(5000, 80)] }],
        },
    ],
    [
        "command.failed",
        "command",
        { ran: "docker compose up" },
        {
            commands: [["docker compose up", 1, "no configuration file provided: not found"]],
            files: { "compose.yaml": "x" },
        },
    ],
    [
        "command.failed",
        "command",
        { ran: "docker ps" },
        {
            commands: [
                [
                    "docker ps",
                    1,
                    "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?",
                ],
            ],
        },
    ],
    [
        "command.failed",
        "command",
        { ran: "docker rm clock" },
        {
            commands: [
                [
                    "docker rm clock",
                    1,
                    'Error response from daemon: cannot remove container "/clock": container is running: stop the container before removing or force remove',
                ],
            ],
        },
    ],
    ["command.failed", "command", { ran: "docker ps" }, { commands: [["docker ps", 1, "something odd"]] }],
    [
        "command.failed",
        "command",
        { ran: "docker run busybox echo" },
        {
            commands: [
                [
                    "docker run busybox echo",
                    127,
                    'unable to start container process: exec: "echo": executable file not found in $PATH',
                ],
            ],
        },
    ],
    ["command.wrong-code", "command", { ran: "false", code: 2 }, { commands: [["false", 1]] }],
    [
        "command.wrong-output",
        "command",
        { ran: "docker logs api", prints: "no answer", wanted: "the line with which api gave up" },
        { commands: [["docker logs api", 0, "starting"]] },
    ],
    ["command.too-few", "command", { ran: "docker ps", count: 2 }, { commands: [["docker ps", 0]] }],
    ["answer.none", "answer", { question: "q", accept: "9" }, {}],
    ["answer.wrong", "answer", { question: "q", accept: "9" }, { answers: { q: "8" } }],
    [
        "answer.wrong",
        "answer",
        { question: "q", accept: "9", explain: "Count the lines once more." },
        { answers: { q: "8" } },
    ],
    ["answer.incomplete", "answer", { question: "q", all: ["a", "b"] }, { answers: { q: "a" } }],
    ["answer.no-number", "answer", { question: "q", number: 9 }, { answers: { q: "many" } }],
    ["answer.other-unit", "answer", { question: "q", number: 9, units: ["MB"] }, { answers: { q: "9 KB" } }],
    [
        "machine.disk-full",
        "image",
        { ref: flask },
        failed("ERROR: failed to solve: write /data: no space left on device"),
    ],
    [
        "terminal.in-container",
        "image",
        { ref: flask },
        { running: [["docker exec -it clock sh", "/ # docker ps\nsh: docker: not found\n/ # "]] },
    ],
    [
        "terminal.in-container",
        "command",
        { ran: "docker ps" },
        { commands: [["docker exec -it clock sh", 127, "/ # docker ps\nsh: docker: not found\n/ # exit"]] },
    ],
];

export const sentenceCases: SentenceCase[] = [
    ...container,
    ...image,
    ...others,
    ...http,
    ...file,
    ...programs,
    ...happenings,
];
