/**
 * An internet of the test's own: two network namespaces without a route out, one for "this computer" and one for the
 * servers, which have real hosts' names, a resolver and a CA. Needs root, and `// @debian nginx-light dnsmasq-base openssl iproute2`.
 */
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { until } from "../../src/shared/async/abort";

/** Of every server. The guard takes it for public; it exists only in the namespace. */
export const SERVERS = "11.0.0.7";

/** The two ends of the cable. The resolver listens on the second. */
const [COMPUTER, ROUTER] = ["10.200.0.1", "10.200.0.2"];

const run = promisify(execFile);

export interface TestInternet {
    /** Removed by `close`. */
    folder: string;
    /** Paths of PEM files: the CA's certificate, and a certificate for all hosts with its key. */
    ca: string;
    certificate: string;
    key: string;
    /** The environment for programs on "this computer": it trusts the CA, and has no proxy. */
    env: NodeJS.ProcessEnv;
    /** The command line that runs `argv` on "this computer". */
    onComputer(...argv: string[]): [string, ...string[]];
    /** Serves a file over http and https. `address`: host and path, such as "astral.sh/uv/install.sh". */
    put(address: string, content: string | Uint8Array): void;
    /** Starts a further server, which must stay in the foreground, and waits until it listens on `port`. */
    serve(port: number, ...argv: string[]): Promise<void>;
    close(): Promise<void>;
}

/** A name that is not in `hosts` does not exist. `respond` gets the requests for which there is no file. */
export async function startTestInternet(
    hosts: readonly string[],
    respond: RequestListener = (_, response) => void response.writeHead(404).end(),
): Promise<TestInternet> {
    const folder = mkdtempSync(join(tmpdir(), "drydock-internet-"));
    chmodSync(folder, 0o755); // for servers that give up root
    const path = (name: string): string => join(folder, name);
    const holders: ChildProcess[] = [];
    const backend = createServer(respond).listen(path("backend.sock"));
    async function close(): Promise<void> {
        backend.close().closeAllConnections();
        await Promise.all(
            holders
                .filter(({ exitCode }) => exitCode === null)
                .map(holder => (holder.stdin!.end(), once(holder, "exit"))),
        );
        rmSync(folder, { recursive: true, force: true });
    }

    /** The namespaces last while their holder's input is open, so they also end with a test that is killed. */
    async function hold(...flags: string[]): Promise<number> {
        const setup = 'mount --bind "$0" /etc/resolv.conf && ip link set lo up && echo && exec cat';
        const holder = spawn("unshare", ["--net", "--mount", ...flags, "sh", "-c", setup, path("resolv.conf")], {
            stdio: ["pipe", "pipe", "inherit"],
        });
        holders.push(holder);
        const [ready] = (await Promise.race([once(holder.stdout, "data"), once(holder, "exit")])) as unknown[];
        if (!Buffer.isBuffer(ready)) throw new Error("could not make a network namespace");
        return holder.pid!;
    }

    try {
        writeFileSync(path("resolv.conf"), `nameserver ${ROUTER}\n`);
        const [computer, servers] = [await hold(), await hold("--pid", "--fork", "--kill-child")];
        const enter = (pid: number): string[] => [`--target=${pid}`, "--net", "--mount", `--wd=${process.cwd()}`];
        const sh = (pid: number, lines: string) => run("nsenter", [...enter(pid), "sh", "-ec", lines]);
        await sh(
            computer,
            `ip link add cable type veth peer name cable netns ${servers}
            ip address add ${COMPUTER}/30 dev cable; ip link set cable up; ip route add ${SERVERS} via ${ROUTER}`,
        );
        await sh(
            servers,
            `ip address add ${ROUTER}/30 dev cable; ip link set cable up; ip address add ${SERVERS} dev lo
            cd ${folder}; new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30'
            $new -subj /CN=test-ca -addext keyUsage=critical,keyCertSign -keyout ca.key -out ca.crt
            $new -subj /CN=servers -CA ca.crt -CAkey ca.key -keyout servers.key -out servers.crt \\
                -addext basicConstraints=CA:FALSE -addext subjectAltName=${hosts.map(host => `DNS:${host},`).join("")}IP:${SERVERS}`,
        );

        async function serve(port: number, ...argv: string[]): Promise<void> {
            const inside = [...enter(servers), `--pid=/proc/${servers}/ns/pid_for_children`];
            const server = spawn("nsenter", [...inside, ...argv], { stdio: ["ignore", "ignore", "inherit"] });
            const listens = async (): Promise<true | undefined> => {
                if (server.exitCode !== null) throw new Error(`${argv[0]} exited with status ${server.exitCode}`);
                return (await sh(servers, `ss -Hltn sport = ${port}`)).stdout !== "" || undefined;
            };
            await until(listens, { every: 100, timeout: 60_000, what: `The start of ${argv[0]}` });
        }

        writeFileSync(path("nginx.conf"), nginxConfig(folder));
        const records = hosts.map(host => `--host-record=${host},${SERVERS}`);
        const only = ["--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--address=/#/", "--pid-file="];
        await serve(53, "dnsmasq", "--keep-in-foreground", ...only, ...records);
        await serve(443, "nginx", "-e", "stderr", "-c", path("nginx.conf"));

        const inherited = Object.entries(process.env).filter(([name]) => !/_proxy$/i.test(name));
        return {
            folder,
            ca: path("ca.crt"),
            certificate: path("servers.crt"),
            key: path("servers.key"),
            env: { ...Object.fromEntries(inherited), NODE_EXTRA_CA_CERTS: path("ca.crt") },
            onComputer: (...argv) => ["nsenter", ...enter(computer), ...argv],
            put(address, content) {
                mkdirSync(dirname(path(`www/${address}`)), { recursive: true });
                writeFileSync(path(`www/${address}`), content);
            },
            serve,
            close,
        };
    } catch (thrown) {
        await close();
        throw thrown;
    }
}

const nginxConfig = (folder: string): string => `
daemon off; user root; pid ${folder}/nginx.pid;
events {}
http {
    access_log ${folder}/access.log;
    client_max_body_size 0;
    ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(kind => `${kind}_temp_path ${folder}/${kind};`).join(" ")}
    server {
        listen 80; listen 443 ssl;
        ssl_certificate ${folder}/servers.crt; ssl_certificate_key ${folder}/servers.key; ssl_protocols TLSv1.2 TLSv1.3;
        root ${folder}/www/$host;
        location / { try_files $uri @backend; }
        location @backend { proxy_pass http://unix:${folder}/backend.sock; proxy_set_header Host $host; }
    }
}
`;
