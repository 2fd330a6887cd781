/**
 * Dockerfiles in the manner of the current guides of Docker (Python, Django, Node.js, Go), uv, FastAPI, Poetry, pnpm and
 * yarn. Each builds and responds, or fails with a sentence that names the sandbox's limit.
 */
// @packs alpine-like dockerfile golang node npm pip python-full uv
import type { DocumentLine } from "./course-document";
import { typeDocument } from "./type-document";

const UV = "ghcr.io/astral-sh/uv";

const FASTAPI = `import fastapi
app = fastapi.FastAPI()
app.get("/")(lambda: "high water")
`;

const EXPRESS = 'require("express")().get("/", (_, response) => response.send("high water")).listen(8000);\n';

const pyproject = (requirement: string, more = ""): string => `[project]
name = "tide"
version = "0.1.0"
requires-python = ">=3.12"
dependencies = ["${requirement}"]
${more}`;

const packageJson = (more: object): string =>
    JSON.stringify({ name: "tide", version: "1.0.0", dependencies: { express: "^4.21.2" }, ...more });

/** What a learner runs on their own computer, such as writing a lockfile. */
const beforehand = (folder: string, image: string, command: string): DocumentLine => ({
    in: folder,
    type: `docker run --rm -v "$PWD:/tide" -w /tide ${image} sh -c '${command}'`,
});

const responds = (folder: string, says = /high water/): DocumentLine[] => [
    { in: folder, type: `docker build -t ${folder} .` },
    { type: `docker run -d --name ${folder} -p 8000:8000 ${folder}` },
    {
        once: `curl -s localhost:8000 || [ "$(docker inspect -f {{.State.Running}} ${folder})" != true ]`,
        type: `curl -sS localhost:8000; docker logs --tail 20 ${folder}; docker rm -f ${folder}`,
        says,
    },
];

const refused = (folder: string, says: RegExp): DocumentLine => ({
    in: folder,
    type: `docker build -t ${folder} .`,
    refused: "here",
    says,
});

typeDocument({
    subject: "the language guides of Docker, uv, FastAPI, Django and Express",
    files: {
        "hardened-python/main.py": FASTAPI,
        "hardened-python/requirements.txt": "fastapi==0.115.12\nuvicorn==0.34.3\n",
        "hardened-python/Dockerfile": `# syntax=docker/dockerfile:1
FROM dhi.io/python:3.12-dev AS packages
RUN python3 -m venv /opt/env
RUN --mount=type=bind,source=requirements.txt,target=/r.txt --mount=type=cache,target=/root/.cache/pip /opt/env/bin/pip install -r /r.txt
FROM dhi.io/python:3.12
COPY --from=packages /opt/env /opt/env
WORKDIR /tide
COPY main.py .
CMD ["/opt/env/bin/python3", "-m", "uvicorn", "--host", "0.0.0.0", "main:app"]
`,

        "django/.dockerignore": ".venv\n",
        "django/Dockerfile": `# syntax=docker/dockerfile:1
FROM dhi.io/python:3.14-alpine3.23-dev AS packages
WORKDIR /tide
RUN pip install -q uv
RUN --mount=type=bind,source=pyproject.toml,target=pyproject.toml --mount=type=bind,source=uv.lock,target=uv.lock \\
    --mount=type=cache,target=/root/.cache/uv UV_LINK_MODE=copy uv sync --no-install-project --frozen
FROM dhi.io/python:3.14-alpine3.23
WORKDIR /tide
COPY --from=packages /tide/.venv .venv
COPY . .
CMD [".venv/bin/gunicorn", "-b", ":8000", "shop.wsgi"]
`,

        "fastapi/web/main.py": FASTAPI,
        "fastapi/requirements.txt": "fastapi[standard]>=0.113.0,<0.114.0\npydantic>=2.7.0,<3.0.0\n",
        "fastapi/Dockerfile": `FROM python:3.14
COPY . /tide
WORKDIR /tide
RUN pip install --upgrade --no-cache-dir -r requirements.txt
CMD ["fastapi", "run", "--port", "8000", "web/main.py"]
`,

        "uv-copied/main.py": FASTAPI,
        "uv-copied/.python-version": "3.12\n",
        "uv-copied/pyproject.toml": pyproject("fastapi[standard]"),
        "uv-copied/Dockerfile": `FROM python:3.12-slim-trixie
COPY --from=${UV}:0.9.5 /uv /uvx /bin/
WORKDIR /tide
COPY . .
RUN uv sync --no-cache --locked
CMD ["uv", "run", "fastapi", "run", "main.py"]
`,

        "uv-stages/src/tide/__init__.py": FASTAPI,
        "uv-stages/.python-version": "3.12\n",
        "uv-stages/pyproject.toml": pyproject(
            'fastapi", "uvicorn',
            '[build-system]\nrequires = ["hatchling"]\nbuild-backend = "hatchling.build"\n',
        ),
        "uv-stages/Dockerfile": `FROM ${UV}:python3.12-bookworm-slim AS packages
ENV UV_PYTHON_DOWNLOADS=0 UV_COMPILE_BYTECODE=1 UV_LINK_MODE=copy
WORKDIR /tide
COPY . .
RUN --mount=type=cache,target=/root/.cache/uv uv sync --no-dev --no-editable --locked
FROM python:3.12-slim-bookworm
RUN useradd --system --uid 999 tide
COPY --from=packages --chown=tide /tide/.venv /tide/.venv
USER tide
CMD ["/tide/.venv/bin/uvicorn", "--host", "0.0.0.0", "tide:app"]
`,

        "uv-managed/Dockerfile": `FROM debian:bookworm-slim
COPY --from=${UV}:latest /uv /usr/local/bin/
ENV UV_PYTHON_INSTALL_DIR=/python UV_PYTHON_PREFERENCE=only-managed
RUN uv python install 3.12
`,

        "poetry/main.py": FASTAPI,
        "poetry/pyproject.toml": pyproject('fastapi", "uvicorn', "[tool.poetry]\npackage-mode = false\n"),
        "poetry/Dockerfile": `FROM python:3.12-slim
RUN pip install poetry==1.8.3
ENV POETRY_VIRTUALENVS_IN_PROJECT=1
WORKDIR /tide
COPY . .
RUN poetry install --no-interaction --only main
CMD ["poetry", "run", "uvicorn", "--host", "0.0.0.0", "main:app"]
`,

        "hardened-node/src/main.ts": `import express, { type Response } from "express";
express().get("/", (_, response: Response) => void response.send("high water")).listen(8000);
`,
        "hardened-node/tsconfig.json": JSON.stringify({
            compilerOptions: {
                module: "commonjs",
                outDir: "out",
                esModuleInterop: true,
                skipLibCheck: true,
                strict: true,
            },
            include: ["src"],
        }),
        "hardened-node/package.json": packageJson({
            devDependencies: {
                "@types/express": "^4.17.21",
                "@types/node": "^22.0.0",
                tsx: "^4.19.3",
                typescript: "^5.8.3",
            },
        }),
        "hardened-node/Dockerfile": `# syntax=docker/dockerfile:1
FROM dhi.io/node:24-alpine3.23-dev AS compiled
WORKDIR /tide
RUN --mount=type=bind,source=package.json,target=package.json --mount=type=cache,target=/root/.npm npm install
COPY . .
RUN npx tsc
FROM dhi.io/node:24-alpine3.23-dev AS packages
WORKDIR /tide
RUN --mount=type=bind,source=package.json,target=package.json --mount=type=cache,target=/root/.npm npm install --omit=dev
FROM dhi.io/node:24-alpine3.23
COPY --from=packages --chown=node:node /tide/node_modules /tide/node_modules
COPY --from=compiled --chown=node:node /tide/out /tide
CMD ["node", "/tide/main.js"]
`,

        "express-pnpm/main.js": EXPRESS,
        "express-pnpm/package.json": packageJson({ packageManager: `pnpm@9.12.3+sha512.${"0".repeat(128)}` }),
        "express-pnpm/Dockerfile": `FROM node:22-slim
ENV PNPM_HOME=/pnpm
RUN corepack enable
WORKDIR /tide
COPY . .
RUN --mount=type=cache,id=pnpm,target=/pnpm/store pnpm install --frozen-lockfile --prod
USER node
CMD ["node", "main.js"]
`,

        "express-yarn/main.js": EXPRESS,
        "express-yarn/package.json": packageJson({ packageManager: "yarn@4.5.1" }),
        "express-yarn/Dockerfile": `FROM node:22-alpine
RUN corepack enable
WORKDIR /tide
COPY package.json yarn.lock main.js ./
RUN yarn install --immutable
CMD ["yarn", "node", "main.js"]
`,

        "go/go.mod": "module tide\n\ngo 1.19\n",
        "go/main.go": `package main

import "net/http"

func main() {
	http.ListenAndServe(":8000", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte("high water")) }))
}
`,
        "go/Dockerfile": `# syntax=docker/dockerfile:1
FROM golang:1.19 AS compiled
WORKDIR /tide
COPY . .
RUN go mod download && CGO_ENABLED=0 GOOS=linux go build -o /server
FROM gcr.io/distroless/base-debian11
COPY --from=compiled /server /
USER nonroot:nonroot
ENTRYPOINT ["/server"]
`,
    },
    lines: [
        ...responds("hardened-python"),

        {
            ...beforehand(
                "django",
                "dhi.io/python:3.14-alpine3.23-dev",
                "pip install -q uv && uv init --python 3.14 && uv add django",
            ),
            refused: "here",
            says: /uv cannot download a Python in this sandbox.*3\.13/,
        },
        { in: "django", type: "sed -i s/3.14/3.13/ .python-version pyproject.toml" },
        beforehand(
            "django",
            "dhi.io/python:3.14-alpine3.23-dev",
            "pip install -q uv && uv add django gunicorn && uv run django-admin startproject shop .",
        ),
        ...responds("django", /The install worked successfully/),

        ...responds("fastapi"),

        beforehand("uv-copied", `${UV}:python3.12-bookworm-slim`, "uv lock"),
        ...responds("uv-copied"),

        beforehand("uv-stages", `${UV}:python3.12-bookworm-slim`, "uv lock"),
        ...responds("uv-stages"),

        refused("uv-managed", /uv cannot download a Python in this sandbox/),

        ...responds("poetry"),

        ...responds("hardened-node"),

        {
            ...beforehand("express-pnpm", "node:22-slim", "corepack pnpm install --lockfile-only"),
            says: /pnpm@9\.12\.3 is not in this sandbox; pnpm 9\.\S+ answers in its place/,
        },
        ...responds("express-pnpm"),

        beforehand("express-yarn", "node:22-alpine", "corepack yarn install"),
        ...responds("express-yarn"),

        refused("go", /base-debian11 is not in this sandbox\. Use FROM scratch/),
        { in: "go", type: "sed -i 's|gcr.io/.*|scratch|; s/nonroot:nonroot/65532/' Dockerfile" },
        ...responds("go"),
    ],
});
