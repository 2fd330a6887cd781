// @tests-packs conda
import { describePack } from "./describe-pack";

describePack("conda", {
    "mambaorg/micromamba:2": {
        run: `docker run --rm mambaorg/micromamba:2 bash -c 'micromamba install -qy -n base -c conda-forge --no-pyc python=3.13 >/dev/null &&
            python -c "import sys; print(sys.prefix, sys.version_info[:2])"'`,
        prints: /^\/opt\/conda \(3, 13\)$/,
    },
});
