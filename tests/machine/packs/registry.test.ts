// @tests-packs registry
import { describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";
import { describePack, served } from "./describe-pack";
import { until } from "./until";

describePack("registry", {
    "registry:2": {
        run: served("-p 8080:5000 registry:2", "curl -sSf http://127.0.0.1:8080/v2/_catalog"),
        prints: /^\{"repositories":\[\]\}$/,
    },
});

describe("as course materials use it", () => {
    const { sh } = useGuest({ native: nativeIfPossible });

    test("registry:2: push to it and pull from it, without login", async () => {
        await sh("docker pull -q registry:2");
        await sh(
            `docker run -d --name registry -p 5000:5000 registry:2; ${until("curl -sf http://localhost:5000/v2/ >/dev/null")}`,
        );
        await sh(
            "docker tag hello-world localhost:5000/greeting; docker push -q localhost:5000/greeting; docker rmi localhost:5000/greeting; docker run --rm localhost:5000/greeting",
        );
        expect(await sh("curl -s http://localhost:5000/v2/_catalog")).toBe('{"repositories":["greeting"]}');
        await sh("docker rmi localhost:5000/greeting");
    });
});
