// @tests-packs alpine-like
import { describePack } from "./describe-pack";

describePack("alpine-like", {
    "alpine-like:latest": {
        run: "docker run --rm alpine-like sh -c '[[ a = a ]] && adduser -D me && id -un me'",
        prints: /^me$/,
    },
});
