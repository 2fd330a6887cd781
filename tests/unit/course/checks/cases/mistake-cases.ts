/** What beginners do beside a right command: check too early, mount a volume for a folder, force what refuses. */
import type { Mount } from "../../../../../src/machine/docker/docker";
import { port, type FakeContainer, type World } from "../fakes";
import type { SentenceCase } from "./sentence-cases";

const volumeAt = (name: string, destination: string): Mount => ({
    kind: "volume",
    name,
    source: `/var/lib/docker/volumes/${name}/_data`,
    destination,
    readOnly: false,
});
const clock = { name: "clock", image: "busybox" };
const club = (...mounts: Mount[]): World => ({ containers: [{ name: "club", mounts }] });
const atData = { name: "club", mounts: { "/data": "/workspace/data" } };
const kitchen: FakeContainer = { name: "kitchen", ports: [port(8080, 8000)], mounts: [volumeAt("menu", "/www")] };
const menu = { "menu/today.txt": "pea soup" };
const nameless = { tags: [], id: "sha256:0123456789abcdef" };
const cache = { ref: "cache:stable", exists: false, history: "pip install" };

const early: SentenceCase[] = [
    [
        "container.starting",
        "container",
        clock,
        { running: [["docker build -t a . && docker run --name clock busybox"]] },
    ],
    [
        "container.starting",
        "container",
        { ...clock, exitCode: 0 },
        { containers: [{ ...clock, state: "created" }], running: [["docker run --name clock busybox"]] },
    ],
    ["container.running", "container", { ...clock, state: "exited", exitCode: 0 }, { containers: [clock] }],
    ["container.running", "container", { ...clock, state: "exited", exitCode: 137 }, { containers: [clock] }],
    ["image.building", "image", { ref: "redis:8" }, { running: [["docker pull redis:8"]] }],
];

const mounted: SentenceCase[] = [
    ["container.volume-for-folder", "container", atData, club(volumeAt("data", "/data"))],
    [
        "container.volume-for-folder",
        "container",
        { name: "club", exitCode: 0 },
        {
            containers: [{ name: "club", state: "exited", exitCode: 2, mounts: [volumeAt("photos", "/srv")] }],
            files: { "photos/resize.sh": "x" },
        },
    ],
    ["container.wrong-mount", "container", atData, club()],
    [
        "container.wrong-mount",
        "container",
        { name: "club", mounts: { "/data": "results" } },
        club(volumeAt("5f3c".repeat(16), "/data")),
    ],
    [
        "http.volume-for-folder",
        "http",
        { port: 8080, path: "/today.txt", wait: 0 },
        { containers: [kitchen], files: menu, http: () => new Response("", { status: 404 }) },
    ],
    [
        "file.in-volume",
        "file",
        { path: "backup/index.html" },
        {
            files: { "data/index.html": "x" },
            volumes: [{ name: "backup", driver: "local", mountpoint: "/v", labels: {} }],
        },
    ],
    [
        "command.failed",
        "command",
        { ran: "docker run busybox sh /srv/a.sh" },
        {
            files: { "photos/a.sh": "x" },
            commands: [
                [
                    "docker run --rm -v photos:/srv busybox sh /srv/a.sh",
                    2,
                    "sh: can't open '/srv/a.sh': No such file or directory",
                ],
            ],
        },
    ],
];

const named: SentenceCase[] = [
    [
        "container.name-as-image",
        "container",
        { name: "three", image: "busybox" },
        { commands: [["docker run three busybox sh -c 'exit 3'", 125, "Unable to find image 'three:latest' locally"]] },
    ],
    [
        "container.still-there",
        "container",
        { name: "clock", count: 0 },
        { containers: [{ ...clock, state: "exited" }] },
    ],
    ["image.missing", "image", { ref: "redis:8" }, { commands: [["docker pull redis:7", 1]] }],
    [
        "image.other-tag",
        "image",
        { ref: "redis:8" },
        { images: [{ tags: ["redis:latest"] }], commands: [["docker pull redis", 0]] },
    ],
    ["image.only-untagged", "image", cache, { images: [nameless] }],
    [
        "image.only-untagged",
        "image",
        cache,
        { images: [nameless], containers: [{ name: "prices", imageId: nameless.id }] },
    ],
];

export const slipCases: SentenceCase[] = [...early, ...mounted, ...named];
