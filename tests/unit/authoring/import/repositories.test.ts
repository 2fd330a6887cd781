import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { ImportReport } from "../../../../src/authoring/import/report";
import { readSource } from "../../../../src/authoring/import/source";
import type { FileContent } from "../../../../src/course/format/file-tree";
import { importFiles, labspace, scenario } from "./imported";

/** A scenario in `folder`, with the folder as its title. */
const at = (folder: string, text = "`ls`{{exec}}", more: object = {}): Record<string, string> => ({
    [join(folder, "index.json")]: JSON.stringify({
        title: folder || "root",
        details: { steps: [{ text: "a.md" }] },
        ...more,
    }),
    [join(folder, "a.md")]: text,
});
const repository = (files: Record<string, FileContent>) => importFiles("killercoda", new Map(Object.entries(files)));
const titles = (files: Record<string, FileContent>) => repository(files).parsed.map(({ title }) => title);
const structure = (...paths: string[]) => JSON.stringify({ items: paths.map(path => ({ path })) });

describe("one bad scenario", () => {
    test.each<[string, FileContent, string]>([
        [
            "without steps",
            '{ "title": "Playground" }',
            "bad/index.json:1: This was skipped. bad/index.json has neither",
        ],
        [
            "with broken JSON",
            '{\n"title": "A"\n"details": {} }',
            "bad/index.json:3: This was skipped. This is not JSON",
        ],
        ["that is empty", "", "bad/index.json:1: This was skipped."],
        ["that is a list", "[1]", "bad/index.json:1: This was skipped."],
        ["that is binary", new Uint8Array([0xc0, 0, 1]), "bad/index.json:1: This was skipped."],
        ["that is nested without end", "[".repeat(100_000), "bad/index.json could not be converted"],
    ])("%s is skipped with a note, and the others are imported", (_name, index, note) => {
        const { parsed, lint, told } = repository({ ...at("a"), "bad/index.json": index, ...at("c") });
        expect(parsed.map(({ title }) => title)).toEqual(["a", "c"]);
        expect(lint).toBe("");
        expect(told).toContain(note);
    });

    test("whose lesson the linter would refuse is skipped, and leaves no other note", () => {
        const link = '::variableSetButton[a]{variables="port=a:b"}\n\n[it](http://$$port$$.example)';
        const bad = [...labspace(link)].map(([path, text]) => [`bad/${path}`, text] as const);
        const good = [...labspace("Read.")].map(([path, text]) => [`good/${path}`, text] as const);
        const { lessons, notes, lint } = importFiles("labspace", new Map([...bad, ...good]));
        expect([lessons.map(({ id }) => id), lint]).toEqual([["course/small"], ""]);
        expect(notes.filter(({ file }) => file.startsWith("bad/"))).toMatchObject([
            { code: "import.skipped", message: expect.stringContaining("a mistake in lesson.md") as string },
        ]);
    });

    test("where all are bad, the error names each", () => {
        expect(() => repository({ "a/index.json": "{}", "b/index.json": "{" })).toThrowError(
            /a\/index\.json has neither.*\n {2}b\/index\.json:1: This is not JSON/,
        );
    });
});

describe("the scenarios of a repository", () => {
    test.each<[string, Record<string, string>, string[]]>([
        [
            "are in the order of their numbers",
            { ...at("s10"), ...at("s2"), ...at("z/deep/er") },
            ["s2", "s10", "z/deep/er"],
        ],
        ["may be below another", { ...at(""), ...at("more") }, ["root", "more"]],
        ["may be below an index.json that is none", { "index.json": "{}", ...at("a") }, ["a"]],
        ["are not a scenario's assets", { ...at("a"), ...at("a/assets"), ...at("a/assets/b") }, ["a"]],
        ["survive a broken structure.json", { "structure.json": "{", ...at("a") }, ["a"]],
        ["survive a structure.json that lists none", { "structure.json": structure("gone"), ...at("a") }, ["a"]],
        ["come once", { "structure.json": structure("b/", "./b", "a"), ...at("a"), ...at("b") }, ["b", "a"]],
        [
            "survive lists that name each other",
            {
                "a/structure.json": structure("../b", "x"),
                "b/structure.json": structure("../a", "y"),
                ...at("a/x"),
                ...at("b/y"),
            },
            ["b/y", "a/x"],
        ],
        [
            "follow Katacoda's pathway",
            { "c-pathway.json": '{ "courses": [{ "course_id": "z" }] }', ...at("c/a"), ...at("c/z") },
            ["c/z", "c/a"],
        ],
    ])("%s", (_name, files, expected) => expect(titles(files)).toEqual(expected));

    test("one that structure.json leaves out is told", () => {
        const { parsed, told } = repository({ "structure.json": structure("a"), ...at("a"), ...at("draft") });
        expect(parsed).toHaveLength(1);
        expect(told).toContain("draft/index.json:1: This scenario was skipped: structure.json does not list it.");
    });

    test("may be saved as Windows-1252 or UTF-16", () => {
        const index = new Uint8Array(Buffer.from(`\uFEFF${at("")["index.json"]!}`, "utf16le"));
        const text = new Uint8Array([0x93, 0xe9, 0x94, 13, 10, 0x80]);
        expect(repository({ "index.json": index, "a.md": text }).parsed[0]!.steps[0]!.prose).toBe("“é”\n€");
    });

    test("go into a further part if theirs is full, unless the course is", () => {
        const first = importFiles("killercoda", new Map(Object.entries(at("a"))), "mine");
        const moved = (to: string) =>
            new Map(
                [...first.files].map(([path, text]) => [
                    `lessons/${path.replace("01-mine", to).replace("01-a", "99-a")}`,
                    text,
                ]),
            );
        const second = importFiles("killercoda", scenario("Read."), "mine", moved("01-mine"));
        expect([second.lessons[0]!.folder, second.lint]).toEqual(["02-mine-2/01-small", ""]);
        expect(() => importFiles("killercoda", scenario("Read."), "mine", moved("99-mine"))).toThrowError(
            expect.objectContaining({ code: "import.full" }),
        );
    });
});

test("of a folder, litter is passed over, a link within is followed, and other links are told", async () => {
    const above = mkdtempSync(join(tmpdir(), "drydock-source-"));
    onTestFinished(() => rmSync(above, { recursive: true }));
    const folder = join(above, "source");
    mkdirSync(join(folder, "__MACOSX"), { recursive: true });
    for (const name of ["../private", "a.sh", "._a.sh", ".DS_Store", "__MACOSX/index.json"])
        writeFileSync(join(folder, name), name);
    for (const [name, to] of Object.entries({ within: "a.sh", out: "../private", broken: "gone", circle: "." }))
        symlinkSync(to, join(folder, name));
    const report = new ImportReport();
    expect(Object.fromEntries(await readSource(folder, report))).toEqual({ "a.sh": "a.sh", within: "a.sh" });
    expect(report.notes.map(({ file }) => file)).toEqual(["broken", "circle", "out"]);
});

describe("Kubernetes", () => {
    const cluster = { backend: { imageid: "kubernetes-kubeadm-1node" } };
    const verified = { details: { steps: [{ text: "a.md", verify: "v.sh" }] } };

    test.each([
        ["a command", at("", "`sudo kubectl get pods`{{exec}}"), "a.md:1", "it runs kubectl"],
        ["a cluster that it makes", at("", "`kind create cluster`{{copy}}"), "a.md:1", "it runs kind"],
        [
            "its check",
            { ...at("", "Do it.", verified), "v.sh": "\nif helm status a; then :; fi" },
            "v.sh:2",
            "it runs helm",
        ],
        [
            "its machine",
            at("", "Make a pod.", cluster),
            "index.json:1",
            'it asks for the machine "kubernetes-kubeadm-1node"',
        ],
        ["its machine and its code", at("", "```\ndocker ps\nk get pods\n```", cluster), "a.md:3", "it runs k"],
    ])("a scenario that needs it by %s gets a cluster, and the report says why", (_name, files, place, because) => {
        const { lessons, parsed, told, lint } = repository(files);
        expect(told).toContain(`${place}: "root" needs Kubernetes: ${because}.`);
        expect([lessons[0]!.needs, lint]).toEqual(["kubernetes", ""]);
        expect(parsed[0]!.cluster).toEqual({ kubernetes: true });
    });

    test.each([
        "kubectl create deployment ingress-demo --image=nginx",
        "helm install a ./chart",
        "minikube start",
        "minikube addons enable ingress",
        "kind: Ingress",
        "nginx.ingress.kubernetes.io/rewrite-target: /",
        "kubectl expose deployment a --type=LoadBalancer",
        "kind: NetworkPolicy",
        "kind: ResourceQuota",
        "kubectl top pods",
    ])("%s is not reported, and the student gets no warning", line => {
        const text = ["```", line, "kubectl get pods", "```{{exec}}"].join("\n");
        const { parsed, told } = repository(at("", text, cluster));
        expect(told).not.toContain("import.left-out");
        expect(parsed[0]!.introduction).toBe("");
    });

    test.each([
        ["kubectl drain node01", "a second node"],
        ["kubectl describe node controlplane", "a node named controlplane"],
        ["helm repo add b https://charts.example", "a public chart repository"],
        ["sudo kubeadm upgrade plan", "kubeadm"],
        ["k3d cluster create", "a tool that creates clusters"],
        ["minikube start --nodes 2", "a second node"],
        ["minikube addons enable ingress-dns", "minikube's dashboard, mounts or add-ons"],
        ["nginx.ingress.kubernetes.io/canary: 'true'", "further Ingress annotations"],
        ["kubectl get pods -n ingress-nginx", "an Ingress controller in Pods"],
        ["apiVersion: gateway.networking.k8s.io/v1", "the Gateway API"],
        ["kind: ValidatingAdmissionPolicy", "admission policies"],
        ["ls /etc/kubernetes/manifests", "a control plane in static Pods"],
    ])("%s is reported once, and to the student", (line, what) => {
        const { parsed, notes, lint } = repository(
            at("", `\`\`\`\nkubectl get pods\n${line}\n${line}\n\`\`\`{{exec}}`),
        );
        expect(notes.filter(({ code }) => code === "import.left-out")).toMatchObject([
            { file: "a.md", line: 3, message: `This needs ${what}, which the Kubernetes cluster lacks.` },
        ]);
        expect(parsed[0]!.introduction).toContain(`lacks: ${what}.`);
        expect(lint).toBe("");
    });

    test("a machine with two nodes is reported", () => {
        const { told } = repository(at("", "Make a pod.", { backend: { imageid: "kubernetes-kubeadm-2nodes" } }));
        expect(told).toContain("index.json:1: This needs a second node");
    });

    test.each([
        ["only Docker on a cluster's machine", at("", "`docker ps`{{exec}}", cluster)],
        ["an example that is only shown", at("", "As with kubectl:\n\n```\nkubectl get pods\n```")],
    ])("%s does not need it", (_name, files) => {
        const { lessons, told, parsed } = repository(files);
        expect(parsed[0]!.cluster).toBeUndefined();
        expect(lessons[0]).not.toHaveProperty("needs");
        expect(told).not.toContain("import.needs-kubernetes");
    });

    test("a Labspace can need it, too", () => {
        expect(importFiles("labspace", labspace("```bash\nkubectl get pods\n```")).lessons[0]!.needs).toBe(
            "kubernetes",
        );
    });
});
