/** A real Kubernetes of one node, in namespaces of its own, with Traefik for Ingresses. It needs root, and enforces no NetworkPolicy. */
import { execFile } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { until } from "../../../src/shared/async/abort";
import { root } from "../../../src/shared/node/project";
import { forwardPort } from "../forward-port";
import { runIsolated } from "../namespaces";
import { clusterPrograms } from "./programs";

/** As in node.sh. */
export const NODE_ADDRESS = "10.99.0.1";

const CONTAINERD = `version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "docker.io/drydock/pause:test"
restrict_oom_score_adj = true
disable_apparmor = true
cni = { bin_dir = "/usr/lib/cni", conf_dir = "/var/lib/networks" }
`;

const NETWORK = {
    cniVersion: "1.0.0",
    name: "pods",
    plugins: [{ type: "ptp", ipam: { type: "host-local", subnet: "10.98.0.0/24", routes: [{ dst: "0.0.0.0/0" }] } }],
};

const KUBELET = {
    apiVersion: "kubelet.config.k8s.io/v1beta1",
    kind: "KubeletConfiguration",
    authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
    authorization: { mode: "AlwaysAllow" },
    clusterDNS: [NODE_ADDRESS],
    clusterDomain: "cluster.local",
    // the computer's memory and disk are not the kubelet's to manage
    cgroupsPerQOS: false,
    enforceNodeAllocatable: [],
    evictionHard: { "nodefs.available": "0%" },
    imageGCHighThresholdPercent: 100,
    failSwapOn: false,
    oomScoreAdj: 0,
};

function writeConfiguration(folder: string): void {
    const token = randomUUID();
    const files = {
        kubeconfig: JSON.stringify({
            "current-context": "test",
            contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
            clusters: [
                {
                    name: "test",
                    cluster: {
                        server: `https://${NODE_ADDRESS}:6443`,
                        "certificate-authority": "certificates/apiserver.crt",
                    },
                },
            ],
            users: [{ name: "test", user: { token } }],
        }),
        "tokens.csv": `${token},admin,admin,system:masters\n`,
        "accounts.key": generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({
            type: "sec1",
            format: "pem",
        }),
        "containerd.toml": CONTAINERD,
        "kubelet.json": JSON.stringify(KUBELET),
        "networks/pods.conflist": JSON.stringify(NETWORK),
    };
    for (const name of ["networks", "names", "volume"]) mkdirSync(join(folder, name));
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content, { mode: 0o600 });
}

/** For one claim. Unlike a hostPath, a local volume gets the Pod's fsGroup. */
const VOLUME = {
    apiVersion: "v1",
    kind: "PersistentVolume",
    metadata: { name: "volume" },
    spec: {
        capacity: { storage: "100Gi" },
        accessModes: ["ReadWriteOnce"],
        local: { path: "/var/lib/volume" },
        nodeAffinity: {
            required: { nodeSelectorTerms: [{ matchExpressions: [{ key: "kubernetes.io/os", operator: "Exists" }] }] },
        },
    },
};

interface TraefikService {
    loadBalancer?: { servers?: { url: string }[] };
}

/** `images`: archives to import. */
export async function startCluster(images: string[]) {
    const { system, programs } = await clusterPrograms();
    const folder = mkdtempSync(join(tmpdir(), "drydock-cluster-"));
    const logs = join(root, "tests/output/cluster");
    await rm(logs, { recursive: true, force: true });
    writeConfiguration(folder);
    // without this computer's proxies and credentials
    const clean = [
        "env",
        "-i",
        `PATH=${programs}:/usr/sbin:/usr/bin`,
        `HOME=${folder}`,
        `KUBECONFIG=${folder}/kubeconfig`,
    ];
    const script = join(root, "tests/sandboxes/cluster/node.sh");
    const node = await runIsolated([...clean, script, system, programs, folder, logs, ...images], {
        log: join(logs, "node.log"),
    });
    const ingress = await forwardPort(node.pid, 80);

    /** On the node's network. Resolves to standard output, trimmed. */
    async function run(argv: string[], input?: object): Promise<string> {
        const running = promisify(execFile)("nsenter", ["-t", String(node.pid), "-n", ...clean, ...argv]);
        running.child.stdin!.end(JSON.stringify(input));
        return (await running).stdout.trim();
    }
    async function stop(): Promise<void> {
        ingress.stop();
        await node.stop();
        await rm(folder, { recursive: true, force: true });
    }
    try {
        await until(
            () => {
                if (!existsSync(`/proc/${node.pid}`)) throw new Error(`The cluster did not start; see ${logs}`);
                return existsSync(join(folder, "ready")) || undefined;
            },
            { every: 200, timeout: 600_000, what: `The cluster's start (${logs})` },
        );
        await run(["kubectl", "create", "-f-"], VOLUME);
    } catch (thrown) {
        await stop();
        throw thrown;
    }
    return {
        /** On this computer's loopback. */
        ingressPort: ingress.port,
        /** The addresses of the Pods that Traefik forwards to. They can trail a rollout by a few seconds. */
        async ingressTargets(): Promise<string[]> {
            const script = 'fetch("http://127.0.0.1:8080/api/http/services").then(one => one.text()).then(console.log)';
            const services = JSON.parse(await run([process.execPath, "--eval", script])) as TraefikService[];
            return services.flatMap(one => one.loadBalancer?.servers ?? []).map(({ url }) => new URL(url).hostname);
        },
        /** Of a process in its namespaces. */
        pid: node.pid,
        run,
        /** The cluster's DNS does not watch the API, so call this after creating Services. */
        async publishServices(): Promise<void> {
            const line = '{.spec.clusterIP} {.metadata.name}.{.metadata.namespace}.svc.cluster.local{"\\n"}';
            const hosts = await run(["kubectl", "get", "services", "-A", `-o=jsonpath={range .items[*]}${line}{end}`]);
            writeFileSync(join(folder, "names/services"), `${hosts}\n`);
        },
        stop,
    };
}

export type Cluster = Awaited<ReturnType<typeof startCluster>>;
