// @tests-packs pip uv python-full
/** uv and Poetry: the ways to install them, and their lockfiles. */
import { expect, test } from "vitest";
import { readLock } from "../../../src/image/builder/pins/lock";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";

const { sh } = useGuest({ native: nativeIfPossible, standIns: true });
const inImage = (image: string, lines: string) =>
    sh(`docker run -q --rm -i -w /tide ${image} bash -eo pipefail <<'END'\n${lines}\nEND`);
const withUv = (lines: string) => inImage("astral/uv:python3.13-trixie-slim", lines);

/** MarkupSafe and PyYAML have a wheel for each platform, and Django's is large. */
const PROJECT = `printf '%s\\n' '[project]' 'name = "tide"' 'version = "1"' 'requires-python = ">=3.12,<4"' \\
    'dependencies = ["django", "markupsafe", "pyyaml"]' '[tool.poetry]' 'package-mode = false' >pyproject.toml`;

const IMPORTS = `python -c 'import django, markupsafe, yaml; print("imported")'`;

async function expectPortable(lockfile: string): Promise<void> {
    const django = (await readLock()).wheels.find(({ filename }) => filename.startsWith("django-"))!;
    expect(lockfile).toContain(django.sha256);
    expect(lockfile).not.toMatch(/\.lab\b|django-\S+drydock/);
    for (const name of ["markupsafe", "pyyaml"])
        for (const platform of ["win_amd64", "macosx_\\w+_arm64", "manylinux\\S+x86_64"])
            expect(lockfile).toMatch(new RegExp(`${name}-\\S+-cp313-${platform}\\.whl`, "i"));
}

test("uv.lock has the published files of other computers, and installs from any host", async () => {
    const said = await withUv(`${PROJECT}
uv lock && cat uv.lock
sed -Ei 's|url = "https://[^/]+/packages/[^/]+/./[^/]+/|url = "https://files.example/packages/0a/1b/2c3d/|' uv.lock
grep -q files.example uv.lock
uv sync --locked --no-cache && uv run ${IMPORTS}`);
    await expectPortable(said);
    expect(said).toMatch(/imported$/);
});

test("poetry.lock has the published files of other computers, and installs", async () => {
    const said = await inImage(
        "python:3.13-slim",
        `${PROJECT}
pip install -q --upgrade pip pipx && ! pipx install -q poetry
pip install -q 'pipx[uv]' && pipx install -q poetry && PATH=$PATH:~/.local/bin
poetry lock && cat poetry.lock && poetry install && poetry run ${IMPORTS}
sed -i 's/^version = "3.0.2"/version = "3.0.1"/' poetry.lock && ! poetry install`,
    );
    await expectPortable(said);
    expect(said).toContain('pip install "pipx[uv]"');
    expect(said).toMatch(/^imported$/m);
    // Poetry reads the list of versions and asks for no file, so the index cannot explain
    expect(said).toMatch(/Unable to find installation candidates for markupsafe \(3\.0\.1\)[^]*poetry lock/);
});

test("uv names the limit for a package, a locked version and a Python that are not here", async () => {
    const said = await withUv(`${PROJECT}
! uv add flsak
! uv add pyspark
uv python list
! uv python install 3.12
uv lock && sed -Ei 's/(MarkupSafe-|version = ")3.0.2/\\13.0.1/' uv.lock && ! uv sync --frozen`);
    expect(said).toContain("flsak is not in this sandbox. Did you mean flask?");
    expect(said).toContain("Run your program in the image apache/spark");
    expect(said).toContain("uv cannot download a Python in this sandbox");
    expect(said).toMatch(/which has markupsafe 3\.0\.2\. Delete uv\.lock/);
});

test("uv builds a project of its own making, runs tools, and installs into the system", async () => {
    expect(
        await inImage(
            "python:3.13-slim",
            `pip install -q uv && uv init -q --package && uv run -q tide && uvx -q pytest --version
uv pip install -q --system six && python -c 'import six; print(six.PY3)'`,
        ),
    ).toMatch(/^Hello from tide!\npytest \S+\nTrue$/);
});

test("the installers' addresses give scripts that install uv and Poetry", async () => {
    const said = await inImage(
        "python:3.13",
        `curl -LsSf https://astral.sh/uv/0.5.1/install.sh | sh && . ~/.local/bin/env && uvx --version
curl -sSL https://install.python-poetry.org | POETRY_HOME=/opt/poetry python3 - && /opt/poetry/bin/poetry --version`,
    );
    expect(said).toMatch(/^uv 0\.5\.1 is not in this sandbox\.\nInstalled uv [^]*^uvx \d[^]*^Poetry \(version 2/m);
});
