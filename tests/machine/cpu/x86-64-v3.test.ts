// @module-tag slow
// @debian python3-pip
/** Programs that need x86-64-v3, AES or PCLMULQDQ find them, and give the same results as on this computer's CPU. */
import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { requirePip } from "../../../src/image/builder/stage-runner/host-packages";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { debianRoot } from "../../sandboxes/image";
import { startMachine, type StartedVm } from "../machine";
import { copyToGuest, runInGuest, runNatively } from "./debian-root";

const run = promisify(execFile);

const PACKAGES = ["base-files", "coreutils", "dash", "libstdc++6", "openssl", "python3"];
const WHEELS = ["duckdb==2.0.1", "polars==2.2.0"];

/** Each has one thread, so that it adds floats in the same order everywhere. */
const SCRIPTS = {
    "use_duckdb.py": `import duckdb
db = duckdb.connect(config={"threads": 1})
db.sql("""COPY (SELECT n, 'shop ' || hash(n) % 7 AS shop, sqrt(n) * 1.1 AS price, md5(n::TEXT) AS code FROM range(50000) t(n))
    TO 'orders.parquet' (COMPRESSION zstd)""")
for row in db.sql("""SELECT shop, count(*), sum(price), stddev(price), median(n), max(code), sum(exp(sin(price)))
    FROM 'orders.parquet' WHERE code LIKE '%a%' GROUP BY shop ORDER BY shop""").fetchall():
    print(row)
`,
    "use_polars.py": `import polars as pl
n, price = pl.col("n"), pl.col("price")
orders = pl.select(n=pl.int_range(50000)).with_columns(shop=pl.format("shop {}", n * n % 13), price=n.sqrt() * 1.1)
orders.write_parquet("orders.parquet")
orders = pl.read_csv(pl.read_parquet("orders.parquet").filter(n % 3 > 0).write_csv().encode())
totals = orders.group_by("shop").agg(
    pl.len(), sum=price.sum(), std=price.std(), median=n.median(), wave=price.cast(pl.Float32).sin().exp().max()
)
for row in totals.sort("shop").rows():
    print(row)
`,
};

describe.runIf(canRunNatively())("in the VM", { timeout: 10 * 60_000 }, () => {
    let folder: string;
    let root: string;
    let guest: StartedVm;

    beforeAll(async () => {
        folder = await mkdtemp(join(tmpdir(), "drydock-cpu-"));
        root = join(folder, "root");
        await run("cp", ["-a", await debianRoot("test-wheels", PACKAGES), root]);
        const platforms = ["--platform=manylinux_2_28_x86_64", "--platform=manylinux2014_x86_64"];
        const wanted = ["--only-binary=:all:", "--python-version=3.13", "--no-compile", ...platforms, ...WHEELS];
        await run(requirePip(), ["-m", "pip", "install", "--target", join(root, "opt"), ...wanted]);
        for (const [name, text] of Object.entries(SCRIPTS)) await writeFile(join(root, "opt", name), text);
        guest = await startMachine();
        await copyToGuest(root, guest.agent);
    }, 20 * 60_000);

    afterAll(async () => {
        await guest?.stop();
        await rm(folder, { recursive: true });
    });

    /** Returns the lines that the script prints, both here and in the guest. */
    async function compare(script: string): Promise<string[]> {
        const expected = await runNatively(root, script);
        expect(expected).toMatch(/status 0\n$/);
        expect(await runInGuest(guest.agent, script)).toBe(expected);
        return expected.split("\n").slice(0, -2);
    }

    test("Debian's loader reports x86-64-v3", async () => {
        const help = await runInGuest(guest.agent, "/lib64/ld-linux-x86-64.so.2 --help");
        expect(help.match(/x86-64-v\d(?= \(supported)/g)).toEqual(["x86-64-v3", "x86-64-v2"]);
    });

    test.each([
        ["DuckDB", "use_duckdb.py"],
        ["Polars", "use_polars.py"],
    ])("the default wheel of %s gives the native results", async (_, script) => {
        const rows = await compare(`POLARS_MAX_THREADS=1 python3.13 /opt/${script}`);
        expect(rows).toEqual(Array(7).fill(expect.stringMatching(/^\('shop \d+', \d+, /)));
    });

    test("OpenSSL's AES and GCM give the native results", async () => {
        const [key, iv] = ["5a".repeat(32), "c3".repeat(16)];
        const digests = await compare(`set -e; seq 100000 > text
            openssl mac -cipher aes-256-gcm -macopt hexkey:${key} -macopt hexiv:${iv} -in text gmac
            openssl enc -aes-256-cbc -K ${key} -iv ${iv} -in text | tee secret | md5sum
            openssl enc -aes-256-cbc -K ${key} -iv ${iv} -in secret -d | md5sum`);
        expect(digests).toHaveLength(3);
    });
});
