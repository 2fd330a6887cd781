// @tests-packs nginx
import { describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";
import { describePack, served } from "./describe-pack";
import { until } from "./until";

describePack("nginx", {
    "nginx:latest": {
        run: served("-p 8080:80 nginx", "curl -sSf http://127.0.0.1:8080/"),
        prints: /Welcome to nginx!/,
    },
});

describe("as course materials use it", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("nginx: its base is already there, its page is served, its log is the container's", async () => {
        await sh("docker pull -q nginx");
        const [base, own] = await Promise.all(
            ["debian:trixie-slim", "nginx"].map(ref => sh(`docker image inspect -f '{{json .RootFS.Layers}}' ${ref}`)),
        );
        const layers = JSON.parse(own!) as string[];
        expect(layers.slice(0, -1)).toEqual(JSON.parse(base!));
        await sh("docker run -d --name web -p 8080:80 nginx");
        expect(await sh(`${until("curl -sf -o /tmp/page http://127.0.0.1:8080/")}; cat /tmp/page`)).toContain(
            "<h1>Welcome to nginx!</h1>",
        );
        expect(await sh("docker logs web")).toMatch(/"GET \/ HTTP\/1\.1" 200/);
        // the full version names the same image
        const version = await sh(
            "docker image inspect -f '{{index .Config.Labels \"org.opencontainers.image.version\"}}' nginx",
        );
        expect(await sh("docker exec web nginx -v 2>&1")).toBe(`nginx version: nginx/${version}`);
    });
});
