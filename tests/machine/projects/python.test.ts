// @tests-packs pip python-full postgres
/** Python projects as they are written for other computers. */
import { expect, test } from "vitest";
import { readWishes } from "../../../src/image/builder/pins/lock";
import { once } from "../image-contracts/contracts";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";

const { sh } = useGuest({ native: nativeIfPossible, standIns: true });
const inImage = (image: string, lines: string, shell = "bash") =>
    sh(`docker run -q --rm -i ${image} ${shell} -e <<'END'\n${lines}\nEND`);
const inSlim = (lines: string) => inImage("python:3.13-slim", lines);

test("every group of the pack resolves in the guest, without a stand-in", async () => {
    const { groups } = (await readWishes()).pip;
    const said = await inSlim(groups.map(group => `pip install --dry-run '${group.join("' '")}'`).join("\n"));
    expect(said.match(/^Would install/gm)).toHaveLength(groups.length);
    expect(said).not.toContain("in its place");
});

test("compiled packages work in the slim image, which lacks their libraries", async () => {
    expect(
        await inSlim(`pip install -q psycopg2-binary PyYAML greenlet 'uvicorn[standard]' 'psycopg[binary]' grpcio-tools
echo 'syntax = "proto3"; message A { int32 n = 1; } service S { rpc Ask(A) returns (A); }' >a.proto
python -m grpc_tools.protoc -I. --python_out=. --grpc_python_out=. a.proto
python -c '
import a_pb2, a_pb2_grpc, asyncio, greenlet, httptools, psycopg, psycopg2, uvloop, yaml
print(a_pb2.A(n=1).n, yaml.load("2", yaml.CLoader), uvloop.run(asyncio.sleep(0, 3)), psycopg.pq.__impl__)'`),
    ).toBe("1 2 3 binary");
});

test("packages without a wheel are built from source, which needs the full image if they compile", async () => {
    const said = await inImage(
        "python:3.13",
        `pip install -q mysqlclient hdfs; python -c 'import MySQLdb, hdfs; print("built")'`,
    );
    expect(said).toBe("built");
    expect(await inSlim("! pip install psycopg2 2>&1")).toContain("pg_config executable not found");
});

test.each([
    ["Flask==2.3.1 Flask-SQLAlchemy==3.0.2 SQLAlchemy==2.0.10", "2.0"],
    ["Flask==2.0.1 Flask-SQLAlchemy==2.5.1 SQLAlchemy==1.4.20", "1.4"],
])("the substitutes for %s keep SQLAlchemy's series and its driver", async (pins, series) => {
    const said = await inSlim(`pip install -q ${pins} psycopg2-binary==2.9.5
python -c 'import flask_sqlalchemy, sqlalchemy as s; print(s.__version__[:3], s.create_engine("postgresql://").driver)'`);
    expect(said.split("\n").at(-1)).toBe(`${series} psycopg2`);
});

test("requirements that PowerShell wrote install: UTF-16, CRLF and colorama", async () => {
    expect(
        await inSlim(String.raw`printf 'click==8.1.3\r\ncolorama==0.4.5\r\n' | iconv -t UTF-16 >frozen.txt
pip install -r frozen.txt`),
    ).toMatch(/Successfully installed click-\S+ colorama-/);
});

test("an old Django with psycopg2 migrates into Postgres", async () => {
    await sh(`docker run -q -d --name db -e POSTGRES_HOST_AUTH_METHOD=trust postgres
${once("db", "docker exec db pg_isready -h 127.0.0.1")}`);
    const said = await inImage(
        "--network container:db python:3.10",
        `pip install -q 'Django==3.2.5' psycopg2==2.8.6
django-admin startproject shop /srv
echo 'DATABASES = {"default": dict(ENGINE="django.db.backends.postgresql", HOST="127.0.0.1", NAME="postgres", USER="postgres")}' >>/srv/shop/settings.py
python /srv/manage.py migrate`,
    );
    expect(said).toMatch(/Django 4\.2\S* answers in its place[^]*sessions\.0001_initial\.\.\. OK/);
});

test("a virtual environment is isolated, uses stand-ins, and works when copied into the slim image", async () => {
    await sh(`docker build -t copied - <<'END'
FROM python:3.12 AS build
RUN python -m venv /opt/venv && /opt/venv/bin/pip install six==1.15.0 && ! python -c 'import six' && pip --version
FROM python:3.12-slim
COPY --from=build /opt/venv /opt/venv
END`);
    expect(await sh("docker run --rm copied /opt/venv/bin/python -c 'import six; print(six.__file__)'")).toBe(
        "/opt/venv/lib/python3.13/site-packages/six.py",
    );
});

test("the full image has site-packages, and compiles against Python's headers", async () => {
    expect(
        await inImage(
            "python:3.11",
            `pip install -q six
echo '#include <Python.h>' | gcc $(python3-config --includes) -shared -xc -o /tmp/a.so -
ls /usr/local/lib/python3.11/site-packages`,
        ),
    ).toContain("six.py");
});

test.each(["python:3.13-slim", "python:3.9-alpine"])("%s makes a virtual environment for any user", async image => {
    const said = await inImage(
        `--user nobody ${image}`,
        `python -m venv --upgrade-deps '/tmp/my env' && . '/tmp/my env/bin/activate'
pip install -q six==1.15.0 && python -m pip freeze && pip --version
deactivate && ! python -c 'import six' 2>/dev/null`,
        "sh",
    );
    expect(said).toMatch(/^six==\S+\npip \S+ from \/tmp\/my env\//m);
});

test.each([
    ["", "/usr/local/lib/python3.11/site-packages /usr/local/lib/python3.11/site-packages"],
    ["--prefix=/install", "/install /usr/local"],
    ["--user", "/root/.local /root/.local"],
])("a second stage can copy what `pip install %s` wrote", async (option, paths) => {
    expect(
        await sh(`docker build -qt staged - <<'END' && docker run --rm staged python -c 'import six; print(six.PY3)'
FROM python:3.11 AS build
RUN pip install ${option} six
FROM python:3.11-slim
COPY --from=build ${paths}
END`),
    ).toMatch(/^True$/m);
});

test("a project builds itself with setuptools, inside a virtual environment and outside", async () => {
    const said = await inSlim(String.raw`cd /srv && echo 'def main(): print("ran")' >tool.py
printf '[project]\nname="tool"\nversion="1"\nscripts={tool="tool:main"}\n' >pyproject.toml
python -m venv /venv && /venv/bin/pip install -q -e . && /venv/bin/tool
pip install -q . && tool`);
    expect(said).toBe("ran\nran");
});

test("a lockfile with hashes installs although its substitutes conflict", async () => {
    const said =
        await inSlim(String.raw`printf '%s --hash=sha256:${"0".repeat(64)}\n' flask==3.0.0 werkzeug==2.3.7 >locked.txt
pip install -q --require-hashes -r locked.txt && flask --version`);
    expect(said).toMatch(/werkzeug 3\S+ answers in its place[^]*instead of yours[^]*^Flask 3/m);
});
