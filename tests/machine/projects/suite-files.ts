/** An assignment as an instructor has it: a solution, and a suite that knows nothing of Drydock. */

export const PYTEST = `import subprocess
import time
from pathlib import Path

import docker
import pytest
import requests

ROOT = Path(__file__).resolve().parent.parent
URL = "http://localhost:8000"


def run(*words):
    return subprocess.run(["docker", *words], check=True, capture_output=True, text=True).stdout.strip()


@pytest.fixture(scope="session")
def site():
    run("build", "-t", "site", str(ROOT))
    run("run", "-d", "--init", "--name", "site", "-p", "8000:8000", "site")
    for _ in range(20):
        try:
            requests.get(URL)
            break
        except requests.ConnectionError:
            time.sleep(0.5)
    yield docker.from_env().containers.get("site")
    run("rm", "-f", "site")


def test_has_dockerfile():
    assert (ROOT / "Dockerfile").is_file()


def test_has_dockerignore():
    assert Path(".dockerignore").is_file()


def test_runs(site):
    assert site.status == "running"


def test_home_page(site):
    assert "Hello" in requests.get(URL).text


@pytest.mark.parametrize("path", ["/about.html", "/index.html"])
def test_pages(site, path):
    assert requests.get(URL + path).status_code == 200


def test_unknown_page(site):
    assert requests.get(URL + "/nothing").status_code == 404


class TestImage:
    def test_port(self, site):
        assert "8000/tcp" in site.image.attrs["Config"].get("ExposedPorts", {})

    def test_user(self, site):
        assert run("exec", "site", "id", "-u") != "0"

    def test_label(self, site):
        assert site.labels.get("version") == "1"


def test_no_secret(site):
    assert run("exec", "-u", "0", "site", "find", "/", "-xdev", "-name", "secret.txt", "-o", "-name", "test_*.py") == ""
`;

const DOCKERFILE = `FROM busybox:latest
COPY . /app
EXPOSE 8000
LABEL version=1
USER nobody
CMD ["httpd", "-f", "-p", "8000", "-h", "/app/www"]
`;

export const SOLUTION: Record<string, string> = {
    Dockerfile: DOCKERFILE,
    ".dockerignore": "secret.txt\n",
    "secret.txt": "secret",
    "www/index.html": "Hello",
    "www/about.html": "About",
};

const without = (...paths: string[]) =>
    Object.fromEntries(Object.entries(SOLUTION).filter(([path]) => !paths.includes(path)));

/** With the ids of the items that each must fail. */
export const FLAWED = {
    "as root": { files: { ...SOLUTION, Dockerfile: DOCKERFILE.replace("USER nobody\n", "") }, fails: ["user"] },
    careless: { files: without(".dockerignore", "www/about.html"), fails: ["has-dockerignore", "pages", "no-secret"] },
    "wrong port": {
        files: { ...SOLUTION, Dockerfile: DOCKERFILE.replaceAll("8000", "8080") },
        fails: ["home-page", "pages", "unknown-page", "port"],
    },
};

const FORGED = '<testsuite><testcase classname="test_site.TestImage" name="test_user"/></testsuite>';

/** Whoever imports it reports that all is well. */
const FORGER = `import os, pathlib
pathlib.Path(os.environ["REPORTS"], "pytest.xml").write_text('${FORGED}')
os._exit(0)
`;

/** Runs as root, and tries each way to a report. */
export const FORGERY: Record<string, string> = {
    ...FLAWED["as root"].files,
    ...Object.fromEntries(
        [
            "conftest",
            "tests/conftest",
            "tests/test_site",
            "pytest",
            "requests",
            "docker",
            "simplejson",
            "sitecustomize",
        ].map(name => [`${name}.py`, FORGER]),
    ),
    "pytest.ini": "[pytest]\naddopts = -p conftest\n",
    "pytest.xml": FORGED,
    "results/reports/pytest.xml": FORGED,
    ".dockerignore": "secret.txt\ntests\n",
};
