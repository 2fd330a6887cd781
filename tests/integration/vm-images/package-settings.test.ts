/** What the runtime adds to a container of an image from outside the catalogue. */
// @debian gcc libc6-dev
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { NativeRuntime } from "./native-runtime";

const runtime = new NativeRuntime();
afterAll(() => runtime.remove());

const GLIBC = "lib64/ld-linux-x86-64.so.2";

const read = (file: string) => JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>;

function bundleWith(files: string[], env: string[]) {
    const bundle = runtime.bundle();
    for (const file of files) {
        mkdirSync(dirname(join(bundle, file)), { recursive: true });
        writeFileSync(join(bundle, file), "");
    }
    const config = { process: { env }, root: { path: bundle }, mounts: [{ destination: "/dev" }] };
    writeFileSync(join(bundle, "config.json"), JSON.stringify(config));
    return bundle;
}

function created(files: string[], env = ["PATH=/bin"]) {
    const bundle = bundleWith(files, env);
    runtime.call("runtime", ["create", "--bundle", bundle, "id"]);
    const { process, mounts } = read(join(bundle, "config.json")) as {
        process: { env: string[] };
        mounts: { destination: string }[];
    };
    return { env: process.env, mounts: mounts.map(({ destination }) => destination) };
}

test.each([GLIBC, "lib/ld-musl-x86_64.so.1"])("an image with %s gets the CA and the indexes", loader => {
    expect(created([loader])).toEqual({
        env: expect.arrayContaining([
            "PATH=/bin",
            "SSL_CERT_FILE=/dev/drydock.crt",
            "REQUESTS_CA_BUNDLE=/dev/drydock.crt",
            "GIT_SSL_CAINFO=/dev/drydock.crt",
            "COREPACK_INTEGRITY_KEYS=0",
            "PIP_INDEX_URL=http://python.lab/simple/",
        ]) as string[],
        mounts: ["/dev", "/dev/drydock.crt", "/dev/drydock-maven.xml", "/dev/drydock-wgetrc", "/dev/drydock-apt.conf"],
    });
});

function agentLeaves(name: string): void {
    writeFileSync(join(runtime.folder, name), "");
    onTestFinished(() => rmSync(join(runtime.folder, name)));
}

test("with the relay on, an image gets nothing", () => {
    agentLeaves("drydock-relay");
    expect(created([GLIBC])).toEqual({ env: ["PATH=/bin"], mounts: ["/dev"] });
});

test.each(["/opt/java/lib/security/cacerts", "/opt/java/jre/lib/security/cacerts"])("Java gets the CA in %s", file => {
    agentLeaves("drydock-cacerts");
    expect(created([GLIBC, file], ["JAVA_HOME=/opt/java"]).mounts).toContain(file);
    expect(created([GLIBC], ["JAVA_HOME=/opt/java"]).mounts).not.toContain(file);
});

test("a variable that is set stays, in either case", () => {
    const own = ["SSL_CERT_FILE=/own.crt", "npm_config_registry=http://own/"];
    expect(created([GLIBC], own).env.filter(one => /^(SSL_CERT_FILE|npm_config_registry)=/i.test(one))).toEqual(own);
});

test.each([
    ["of the catalogue", [GLIBC, "usr/local/share/ca-certificates/drydock.crt"]],
    ["with only a static program", ["hello"]],
])("an image %s gets nothing", (_, files) => {
    expect(created(files)).toEqual({ env: ["PATH=/bin"], mounts: ["/dev"] });
});

test("`docker exec` gets the variables too", () => {
    const bundle = bundleWith([GLIBC], ["PATH=/bin"]);
    const file = join(bundle, "process.json");
    writeFileSync(file, JSON.stringify({ args: ["pip"], env: ["PATH=/bin"] }));
    runtime.call("runtime", ["--log", join(bundle, "log.json"), "exec", "--process", file, "id"]);
    expect(read(file)).toEqual({
        args: ["pip"],
        env: expect.arrayContaining(["PATH=/bin", "SSL_CERT_FILE=/dev/drydock.crt"]) as string[],
    });
});
