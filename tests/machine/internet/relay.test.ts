/** Real clients and real servers, in namespaces without a route out. */
// @module-tag slow
// @debian nginx-light dnsmasq-base openssl iproute2 openssh-server squid git
import { createHash, randomBytes } from "node:crypto";
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { unpackedDebianStage } from "../../../src/image/builder/oci/unpacked-debian";
import { openHeadless, type HeadlessOptions } from "../../../src/image/headless/headless";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import type { GuestRelay } from "../../../src/sandbox/relay/guest-relay";
import { USUAL_PORTS } from "../../../src/sandbox/relay/relay";
import { gitOverHttp, makeRepository, serveGitOverSsh } from "../../internet/git-servers";
import { SERVERS, startTestInternet, type TestInternet } from "../../internet/namespaces";
import { relayOn } from "../../internet/relay";
import { quietWorkshop } from "../../sandboxes/image";
import { startRegistry } from "../../unit/hosting/mirror/registry";
import { startMirror } from "../../unit/hosting/mirror/upstream";
import { nativeIfPossible } from "../machine";

const CLIENTS = ["base-files", "dash", "coreutils", "git", "openssh-client", "curl", "wget"];
const LARGE = randomBytes(20 << 20);
const sha256 = (bytes: Buffer): string => createHash("sha256").update(bytes).digest("hex");

let internet: TestInternet;

/** Its own programs trust the test's CA, which stands for a public one. */
async function openGuest(options: HeadlessOptions) {
    let connections!: GuestRelay;
    const guest = await openHeadless({ ...options, native: nativeIfPossible, followRelay: one => (connections = one) });
    await guest.engineReady();
    const run = async (lines: string) => {
        const { stdout, code } = await guest.agent.exec(["bash", "-ec", `exec 2>&1; cd /workspace\n${lines}`], {
            env: { HOME: "/root" },
        });
        return { code, output: stdout.trim() };
    };
    async function sh(lines: string): Promise<string> {
        const { code, output } = await run(lines);
        expect(code, `${lines}\n${output}`).toBe(0);
        return output;
    }
    await guest.agent.files.write("/workspace/ca.crt", readFileSync(internet.ca));
    await sh("cat ca.crt >>/etc/ssl/certs/ca-certificates.crt");
    return {
        guest,
        connections,
        run,
        sh,
        /** As a prompt takes them. */
        notes: () => sh("touch /run/drydock-notes; cat /run/drydock-notes; : >/run/drydock-notes"),
        async close() {
            guest.close();
            await guest.machine.stop();
        },
    };
}

describe.runIf(canRunNatively())("the relay", () => {
    const repositories = mkdtempSync(join(tmpdir(), "drydock-repositories-"));
    afterAll(() => rmSync(repositories, { recursive: true }));
    let clients: Buffer;

    beforeAll(async () => {
        clients = readFileSync(
            join(await unpackedDebianStage(quietWorkshop(), "test-clients", CLIENTS).make(), "root.tar"),
        );
        makeRepository(join(repositories, "acme/app"), { README: "cloned\n" });
        const git = gitOverHttp(repositories);
        internet = await startTestInternet(["github.com", "get.vendor.org", "pypi.org"], (request, response) =>
            request.url === "/endless"
                ? void response.setHeader("X-Accel-Buffering", "no").write("begun")
                : git(request, response),
        );
        internet.put("get.vendor.org/install.sh", "echo installed");
        internet.put("get.vendor.org/large", LARGE);
        internet.put("pypi.org/simple/flask/index", "the real index");
        internet.put(`${SERVERS}/by-address`, "no name");
        return () => internet.close();
    }, 600_000);

    describe("with a direct line", () => {
        let machine: Awaited<ReturnType<typeof openGuest>>;

        beforeAll(async () => {
            const key = await serveGitOverSsh(internet, repositories);
            const { relay, close } = await relayOn(internet, { ports: [...USUAL_PORTS, 7000] });
            machine = await openGuest({ relay });
            await machine.guest.agent.files.write("/workspace/key", key, { mode: 0o600 });
            await machine.guest.agent.files.write("/tmp/clients.tar", clients);
            await machine.sh(`docker import /tmp/clients.tar unpacked && rm /tmp/clients.tar
                printf '%s\\n' 'FROM unpacked' 'COPY ca.crt /etc/ssl/certs/ca-certificates.crt' \\
                    'RUN echo root:x:0:0::/root:/bin/sh >/etc/passwd' | docker build -q -t clients -f - .`);
            return async () => {
                await machine.close();
                await close();
            };
        }, 600_000);

        test("a build clones over https and runs an installer, without a variable or a file of ours", async () => {
            const output =
                await machine.sh(`printf '%s\\n' 'FROM clients' 'RUN git clone -q https://github.com/acme/app /app' \\
                'RUN curl -fsSL https://get.vendor.org/install.sh | sh >/log' | docker build -q -t built - >/dev/null
                docker run --rm built sh -c 'cat /app/README /log; env; ls /dev'`);
            expect(output).toMatch(/^cloned\ninstalled\n/);
            expect(output).not.toMatch(/drydock|\.lab/);
            expect(machine.connections.record?.hosts).toEqual(expect.arrayContaining(["get.vendor.org", "github.com"]));
        });

        test("a container clones over ssh", async () => {
            const ssh = "GIT_SSH_COMMAND=ssh -q -i /key -o StrictHostKeyChecking=no";
            const clone = "git clone -q root@github.com:acme/app && cat app/README";
            expect(await machine.sh(`docker run --rm -v $PWD/key:/key -e '${ssh}' clients sh -c '${clone}'`)).toBe(
                "cloned",
            );
        });

        test("`ADD` takes a URL and a repository", async () => {
            const output = await machine.sh(`printf '%s\\n' 'FROM clients' 'ADD https://get.vendor.org/install.sh /' \\
                'ADD https://github.com/acme/app.git /app' | docker build -q -t added - >/dev/null
                docker run --rm added cat /app/README /install.sh`);
            expect(output).toBe("cloned\necho installed");
        });

        test("a large download arrives whole, with the host's own certificate", async () => {
            const download = "curl -fsS --cacert ca.crt --capath /nonexistent https://get.vendor.org/large | sha256sum";
            expect(await machine.sh(download)).toContain(sha256(LARGE));
        });

        test("a package index is the real one, an address works, and the public CAs are trusted", async () => {
            expect(await machine.sh("curl -fsS https://pypi.org/simple/flask/index")).toBe("the real index");
            expect(await machine.sh(`curl -fsS http://${SERVERS}/by-address`)).toBe("no name");
            expect(Number(await machine.sh("grep -c BEGIN /etc/ssl/certs/ca-certificates.crt"))).toBeGreaterThan(100);
        });

        test("a further port passes an upload, and a half-close", async () => {
            const digest = `require("net").createServer({ allowHalfOpen: true }, socket =>
                socket.pipe(require("crypto").createHash("sha256").setEncoding("hex")).pipe(socket)).listen(7000)`;
            await internet.serve(7000, process.execPath, "-e", digest);
            const output = await machine.sh("head -c 3000000 /dev/zero | busybox nc github.com 7000");
            expect(output).toBe(sha256(Buffer.alloc(3_000_000)));
        });

        test("the terminal says once why a host is out of reach", async () => {
            await machine.notes();
            for (const round of [1, 2]) {
                expect((await machine.run("curl -s https://missing.example.org")).code).toBe(6);
                expect((await machine.run("curl -s http://github.com:9418")).code).not.toBe(0);
                expect((await machine.notes()).split("\n")).toEqual(
                    round === 1
                        ? [
                              "missing.example.org is out of reach. It has no public address, or this computer is offline.",
                              "github.com is out of reach. It does not accept the connection, or this computer is offline.",
                          ]
                        : [""],
                );
            }
            expect((await machine.run("curl -s http://github.com:5432")).code).toBe(7);
            await expect.poll(machine.notes).toContain("--internet-port 5432");
        });

        test("a connection that is ended fails in its client", async () => {
            const { log } = machine.connections;
            const download = machine.run("curl -sN http://get.vendor.org/endless");
            const isUnderWay = ({ state, port, bytesDown }: (typeof log.list.state)[number]) =>
                state === "open" && port === 80 && bytesDown > 0;
            await expect.poll(() => log.list.state.some(isUnderWay), { timeout: 60_000 }).toBe(true);
            log.end(log.list.state.find(isUnderWay)!.id);
            expect((await download).code).toBe(56);
            await expect.poll(() => log.list.state.at(-1)).toMatchObject({ host: "get.vendor.org", state: "ended" });
        });
    });

    test("pulls still come from the mirror", async () => {
        const registry = await startRegistry();
        registry.push("acme/tool", "1", Buffer.alloc(1024), { architecture: "amd64" });
        const { mirror } = await startMirror({ "ghcr.io": registry.upstream });
        const { relay, close } = await relayOn(internet);
        const machine = await openGuest({ relay, mirror, mirrorBefore: "catalogue" });
        onTestFinished(() => machine.close().then(close));
        await machine.sh("docker pull -q ghcr.io/acme/tool:1");
        expect(machine.connections.record).toEqual({ hosts: [] });
    });

    test("connections go through Squid, which gets the checked address unless it is trusted", async () => {
        const [config, log] = [join(internet.folder, "squid.conf"), join(internet.folder, "squid.log")];
        writeFileSync(log, "");
        chmodSync(log, 0o666); // Squid gives up root
        const lines = ["http_port 3128", "acl tls port 443", "http_access deny CONNECT !tls", "http_access allow all"];
        const files = [`access_log stdio:${log}`, "cache_log /dev/null", "pid_filename none", "pinger_enable off"];
        writeFileSync(config, [...lines, ...files, "visible_hostname proxy", ""].join("\n"));
        await internet.serve(3128, "sh", "-c", `mount -t tmpfs tmpfs /dev/shm && exec squid -N -f ${config}`);
        const env = { ALL_PROXY: `http://${SERVERS}:3128` };
        for (const [trustsProxy, target] of [
            [false, SERVERS],
            [true, "get.vendor.org"],
        ] as const) {
            const { relay, close } = await relayOn(internet, { env, trustsProxy });
            const machine = await openGuest({ relay });
            onTestFinished(() => machine.close().then(close));
            expect(await machine.sh("curl -fsS https://get.vendor.org/install.sh | sh")).toBe("installed");
            await expect.poll(() => readFileSync(log, "utf8"), { timeout: 10_000 }).toContain(`CONNECT ${target}:443`);
            expect((await machine.run("curl -fs http://get.vendor.org/install.sh")).code).toBe(22);
            expect(await machine.notes()).toContain("The proxy refused a tunnel to port 80.");
        }
    });

    test("without it, the terminal says so whatever the client does, and git and wget trust the sandbox", async () => {
        const machine = await openGuest({});
        onTestFinished(() => machine.close());
        await machine.guest.agent.files.write("/tmp/clients.tar", clients);
        await machine.sh("docker import /tmp/clients.tar clients");
        const { output } = await machine.run(`docker run --rm clients sh -c '
            curl -fs https://get.vendor.org/install.sh | sh
            curl -s https://get.vendor.org/ >/dev/null; curl -s --pinnedpubkey sha256//AAAA https://strict.example.org/
            git clone -q https://github.com/acme/app; wget -O- https://files.example.org/a
            curl -s http://ssh.example.org:22'`);
        expect(output).toContain("github.com is not available");
        expect(output).toContain("404 files.example.org is not in this sandbox");
        const hosts = ["get.vendor.org", "strict.example.org", "github.com", "files.example.org", "ssh.example.org"];
        expect((await machine.notes()).split("\n").sort()).toEqual(
            hosts
                .map(host => `${host} is out of reach. This machine has no internet access without --internet.`)
                .sort(),
        );
    });
});
