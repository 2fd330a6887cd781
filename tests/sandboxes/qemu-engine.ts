/** The test engine on Debian's own kernel, which has cgroup v2, netem and IPVS whatever this computer's has. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { listen } from "../../src/hosting/server/listen";
import { run } from "../../src/image/builder/stage-runner/program";
import { until } from "../../src/shared/async/abort";
import { root } from "../../src/shared/node/project";
import { startEngine } from "./docker-engine";
import { debianRoot, engineRoot } from "./image";

/** The cloud flavour boots from NVMe without an initramfs. kmod loads liblzma without depending on it. */
const PACKAGES = ["linux-image-cloud-amd64", "kmod", "liblzma5", "busybox"];

/** $0: the kernel's root, $1: the engine's, $2: init. In the folder of an engine that has loaded the image natively. */
const MAKE_DISK = `
mkdir tree && cp -a "$0/usr" "$1/usr" "$1/etc" tree && cp -a upper/usr upper/etc tree && cp "$0"/boot/vmlinuz-* kernel
cd tree && mkdir -p proc sys dev run tmp var/lib && ln -s usr/bin usr/sbin usr/lib usr/lib64 . && ln -s /run var
mv ../data var/lib/docker && install "$2" init && chroot . /usr/sbin/depmod "$(ls usr/lib/modules)"
mke2fs -q -t ext4 -O ^has_journal -d . ../disk.img 24G`;

export async function startQemuEngine() {
    const kernel = await debianRoot("debian-kernel", PACKAGES);
    const cwd = mkdtempSync(join(tmpdir(), "drydock-qemu-"));
    const log = join(root, "tests/output/qemu-engine.log");
    await (await startEngine(cwd)).stop();
    await run("bash", ["-ec", MAKE_DISK, kernel, await engineRoot(), join(root, "tests/sandboxes/qemu-init.sh")], {
        cwd,
        log,
    });

    const free = await listen(() => undefined, 0, "127.0.0.1");
    await free.close();
    // one CPU: with two, QEMU 7.2 runs stale code while the kernel patches itself, which panics
    const flags = `-nodefaults -display none -no-reboot -accel tcg -cpu Nehalem -m 4096 -kernel kernel
        -drive file=disk.img,format=raw,if=none,id=disk,cache=unsafe -device nvme,drive=disk,serial=1
        -netdev user,id=net,restrict=on,hostfwd=tcp:127.0.0.1:${free.port}-:2375 -device virtio-net-pci,netdev=net,romfile=`;
    const append = "root=/dev/nvme0n1 rootwait rw init=/init console=ttyS0 quiet panic=-1 mitigations=off";
    const argv = ["qemu-system-x86_64", ...flags.split(/\s+/), "-serial", `file:${log}`, "-append", append];
    const qemu = spawn("setpriv", ["--pdeathsig", "KILL", ...argv], { cwd, stdio: ["ignore", "ignore", "inherit"] });
    const gone = new AbortController();
    const exited = once(qemu, "exit").then(() => gone.abort(new Error(`QEMU has exited; see ${log}`)));
    const proxy = createServer(client => {
        const engine = connect({ port: free.port, host: "127.0.0.1", noDelay: true });
        pipeline(client, engine, client, () => engine.destroy());
    }).listen(join(cwd, "qemu.sock"));
    async function stop() {
        qemu.kill("SIGKILL");
        proxy.close();
        await exited;
        await rm(cwd, { recursive: true, force: true });
    }
    try {
        const ping = () =>
            fetch(`http://127.0.0.1:${free.port}/_ping`, { signal: AbortSignal.timeout(5_000) }).catch(() => undefined);
        await until(ping, { every: 1_000, timeout: 300_000, signal: gone.signal, what: `The engine's start (${log})` });
        return { host: `unix://${cwd}/qemu.sock`, stop };
    } catch (thrown) {
        await stop();
        throw thrown;
    }
}
