/** Debian's nginx on loopback, for the length of a test. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { root } from "../../src/shared/node/project";
import { makeCertificate } from "../browser/certificate";
import { freePort } from "../browser/free-port";
import { temporaryFolder } from "../unit/classroom/server/test-class";

/** The recipe that we ship, for the server at `url`. */
export const recipe = (url: string, path = "/drydock/") =>
    readFileSync(join(root, "vm-images/deploy/nginx.conf"), "utf8")
        .replace("http://127.0.0.1:5173/", url)
        .replaceAll("/drydock/", path);

/** Resolves to its http origin. It also serves https on `tlsPort`. */
export async function startNginx(locations: string, tlsPort?: number): Promise<string> {
    const folder = temporaryFolder();
    makeCertificate(folder);
    const address = `127.0.0.1:${await freePort()}`;
    const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(name => `${name}_temp_path ${name};`);
    writeFileSync(
        join(folder, "nginx.conf"),
        `daemon off; master_process off; pid pid; error_log stderr crit; events {}
        http {
            access_log off; ${temporary.join(" ")}
            server {
                listen ${address}; ${tlsPort ? `listen 127.0.0.1:${tlsPort} ssl http2;` : ""}
                ssl_certificate certificate.pem; ssl_certificate_key key.pem;
                location = /ready { return 204; }
                ${locations}
            }
        }`,
    );
    const nginx = spawn("/usr/sbin/nginx", ["-p", folder, "-c", "nginx.conf"], { stdio: "inherit" });
    const exited = once(nginx, "exit");
    onTestFinished(async () => {
        nginx.kill();
        await exited;
    });
    await expect.poll(async () => (await fetch(`http://${address}/ready`)).status).toBe(204);
    return `http://${address}`;
}
