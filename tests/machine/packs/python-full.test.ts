// @tests-packs python-full
import { describePack } from "./describe-pack";

describePack("python-full", {
    "python:3.13": {
        run: "docker run --rm python:3.13 sh -ec 'git --version; curl --version; gcc --version; python -m venv /v; /v/bin/pip -V'",
        prints: /^git version[^]*^curl [^]*^gcc [^]*^pip \S+ from \/v\/lib\/python3\.13\/site-packages/m,
    },
});
