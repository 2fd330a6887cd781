// @tests-packs dockerfile
import { describePack } from "./describe-pack";

describePack("dockerfile", {
    "docker/dockerfile:1": {
        run: `printf '# syntax=docker/dockerfile:1\\nFROM busybox\\nCOPY <<END /answer\\n42\\nEND\\n' | docker build -q -t built - >/dev/null
docker run --rm built cat /answer`,
        prints: /^42$/,
    },
});
