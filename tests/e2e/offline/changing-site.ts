/** The built page with a tiny image, behind a proxy that records requests and can drop them. No VM starts from it. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { request as forward, type RequestListener } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { listen } from "../../../src/hosting/server/listen";
import { buildOfflineWorker, writeOfflineWorker } from "../../../src/hosting/server/offline-build";
import { ensurePage } from "../../../src/hosting/server/page";
import { startServer } from "../../../src/hosting/server/server";
import { writeIn, writeTinyImage } from "../../unit/web/offline/tiny-image";

export class ChangingSite {
    /** Paths that reached the server, without the leading slash. */
    asked: string[] = [];
    /** Requests whose connection is cut. */
    drops: (path: string) => boolean = () => false;
    /** Another program that has the port. */
    other: RequestListener | undefined;
    url = "";
    readonly #folder = mkdtempSync(join(tmpdir(), "drydock-offline-"));
    readonly #dist = join(this.#folder, "dist");
    readonly #servers: { close(): Promise<void> }[] = [];
    #image = "";

    async start(chunks: readonly string[]): Promise<void> {
        cpSync(await ensurePage(), this.#dist, {
            recursive: true,
            filter: path => !/\.map$|\.html\.br$|offline-worker\.js\.br$/.test(path),
        });
        this.newBase(chunks);
        const server = await startServer({ port: 0, dist: this.#dist, image: async () => this.#image });
        const proxy = await listen(
            (request, response) => {
                if (this.other) return this.other(request, response);
                const path = new URL(request.url!, server.url).pathname.slice(1);
                if (this.drops(path)) return void request.socket.destroy();
                this.asked.push(path);
                const { method, headers } = request;
                const sent = forward(new URL(request.url!, server.url), { method, headers }, answer =>
                    answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
                );
                request.pipe(sent.on("error", () => response.destroy()));
            },
            0,
            "localhost",
        );
        this.#servers.push(proxy, server);
        this.url = `http://localhost:${proxy.port}/`;
    }

    newBase(chunks: readonly string[]): void {
        this.#image = mkdtempSync(join(this.#folder, "image-"));
        writeTinyImage(this.#image, chunks);
    }

    /** A build with a new entry chunk, which sets `data-build` on the document, and without the assets that match `gone`. */
    async newBuild(name: string, gone: RegExp): Promise<void> {
        const page = readFileSync(join(this.#dist, "index.html"), "utf8");
        const entry = /assets\/(index-[^"]+\.js)/.exec(page)![1]!;
        const script = `import "./${entry}"; document.documentElement.dataset.build = "${name}";`;
        writeIn(this.#dist, `assets/index-${name}.js`, script);
        writeIn(this.#dist, "index.html", page.replace(entry, `index-${name}.js`));
        for (const asset of readdirSync(join(this.#dist, "assets")))
            if (gone.test(asset)) rmSync(join(this.#dist, "assets", asset));
        await writeOfflineWorker(this.#dist, await buildOfflineWorker());
    }

    async stop(): Promise<void> {
        await Promise.all(this.#servers.map(server => server.close()));
        rmSync(this.#folder, { recursive: true, force: true });
    }
}
