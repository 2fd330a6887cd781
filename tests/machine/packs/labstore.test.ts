// @tests-packs labstore
import { describePack, served } from "./describe-pack";

describePack("labstore", {
    "labstore:1": {
        run: served(
            "--hostname a labstore:1 --peers a",
            "docker exec server sh -c 'labctl put answer 42 && labctl get answer'",
        ),
        prints: /42/,
    },
});
