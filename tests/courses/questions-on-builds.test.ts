/** What learners ask again and again about Dockerfiles: each answer is a build that behaves as on any other Docker. */
// @packs alpine-like dockerfile
import { typeDocument } from "./type-document";

typeDocument({
    subject: "what learners ask about builds: arguments, owners, ignored files, stages, secrets, line ends",
    files: {
        "above/Dockerfile": "ARG stage\nFROM alpine:3.5\nENV STAGE=${stage:-development}\n",
        "below/Dockerfile": `ARG base=alpine:3.5
ARG stage=staging
FROM $base
ARG stage
ENV STAGE=$stage
`,
        "owner/Dockerfile": `FROM ubuntu:22.04
RUN groupadd -g 1000 ada && useradd -u 1000 -g ada -m ada
WORKDIR /home/ada
USER ada
COPY notes.txt .
COPY --chown=ada:ada letter.txt .
COPY --chown=1000:0 --chmod=750 plan.txt .
`,
        "owner/notes.txt": "notes\n",
        "owner/letter.txt": "letter\n",
        "owner/plan.txt": "plan\n",
        "menu/Dockerfile": 'FROM debian:8.5\nWORKDIR /menu\nCOPY . .\nCMD ["sh", "-c", "find . -type f | sort"]\n',
        "menu/key.Dockerfile": "FROM debian:8.5\nCOPY .env /\n",
        "menu/above.Dockerfile": "FROM debian:8.5\nCOPY ../owner/notes.txt /\n",
        "menu/.dockerignore": "*\n!soups.txt\n!pictures/*.jpeg\n",
        "menu/whole.Dockerfile":
            'FROM debian:8.5\nWORKDIR /menu\nCOPY . .\nCMD ["sh", "-c", "find . -type f | sort"]\n',
        "menu/whole.Dockerfile.dockerignore": "*Dockerfile*\n.*\npictures\n",
        "menu/soups.txt": "pea\n",
        "menu/prices.txt": "4.50\n",
        "menu/.env": "KEY=1\n",
        "menu/pictures/pea.jpeg": "small\n",
        "menu/pictures/pea.raw": "large\n",
        "sum/Dockerfile": `FROM alpine AS base
COPY sum.sh /
FROM base AS test
RUN test "$(sh /sum.sh 2 2)" = 5 && touch /tested
FROM base
CMD ["sh", "/sum.sh", "3", "4"]
`,
        "sum/needs-test.Dockerfile": `FROM alpine AS base
COPY sum.sh /
FROM base AS test
RUN test "$(sh /sum.sh 2 2)" = 5 && touch /tested
FROM base
COPY --from=test /tested /
`,
        "sum/sum.sh": "echo $(($1 + $2))\n",
        "site/Dockerfile": `# syntax=docker/dockerfile:1
FROM alpine
RUN <<EOF
set -e
mkdir /site
echo first line > /site/a
echo second line > /site/b
EOF
COPY <<"END" /site/c
price=$5
END
RUN --mount=type=secret,id=token test -s /run/secrets/token && echo secret of $(wc -c < /run/secrets/token) letters > /site/d
ARG round=1
RUN --mount=type=cache,target=/kept echo $round >> /kept/rounds && echo round $(wc -l < /kept/rounds) > /site/e
`,
        "site/token.txt": "seven77",
        "script/Dockerfile": `FROM ubuntu:20.04 AS scripts
COPY *.sh /
RUN chmod +x /windows.sh /bare.sh
FROM scripts
RUN sed -i 's/\\r$//' /windows.sh
`,
        "script/windows.sh": "#!/bin/bash\r\necho it runs\r\n",
        "script/plain.sh": "#!/bin/bash\necho it runs\n",
        "script/bare.sh": "echo it runs\n",
    },
    lines: [
        // ARG above FROM is for FROM alone
        { in: "above", type: "docker build --build-arg stage=production -t above ." },
        { type: "docker run --rm above printenv STAGE", says: /^development$/ },
        { in: "below", type: "docker build -t below ." },
        { type: "docker run --rm below printenv STAGE", says: /^staging$/ },
        { in: "below", type: "docker build --build-arg stage=production -t below ." },
        { type: "docker run --rm below printenv STAGE", says: /^production$/ },
        { in: "below", type: "docker build --build-arg base=hello-world -t hello ." },
        { type: "docker inspect -f '{{json .Config.Cmd}}' hello", says: /^\["\/hello"\]$/ },

        // COPY does not follow USER
        { in: "owner", type: "docker build -t owner ." },
        {
            type: "docker run --rm owner stat -c '%n %u:%g %a' notes.txt letter.txt plan.txt",
            says: /^notes.txt 0:0 644\nletter.txt 1000:1000 644\nplan.txt 1000:0 750$/,
        },
        {
            type: "docker run --rm owner sh -c 'echo more >> notes.txt'",
            refused: "anywhere",
            says: /permission denied/i,
        },
        { type: "docker run --rm owner sh -c 'echo more >> letter.txt && tail -n 1 letter.txt'", says: /^more$/ },

        // .dockerignore with exceptions, and one for a single Dockerfile
        { in: "menu", type: "docker build -t menu ." },
        { type: "docker run --rm menu", says: /^\.\/pictures\/pea\.jpeg\n\.\/soups\.txt$/ },
        { in: "menu", type: "docker build -f key.Dockerfile .", refused: "anywhere", says: /"\/\.env": not found/ },
        { in: "menu", type: "docker build -f above.Dockerfile .", refused: "anywhere", says: /not found/ },
        { in: "menu", type: "docker build -f whole.Dockerfile -t menu ." },
        { type: "docker run --rm menu", says: /^\.\/prices\.txt\n\.\/soups\.txt$/ },

        // a stage that nothing needs is not built
        { in: "sum", type: "docker build -t sum .", never: /\[test / },
        { type: "docker run --rm sum", says: /^7$/ },
        { in: "sum", type: "docker build --target test .", refused: "anywhere", says: /exit code: 1/ },
        { in: "sum", type: "docker build -f needs-test.Dockerfile .", refused: "anywhere", says: /exit code: 1/ },
        {
            in: "sum",
            type: "DOCKER_BUILDKIT=0 docker build .",
            refused: "anywhere",
            says: /returned a non-zero code: 1/,
        },

        // here-documents, secrets and cache mounts
        { in: "site", type: "docker build --secret id=token,src=token.txt -t site ." },
        {
            in: "site",
            type: "TOKEN=seven77 docker build --secret id=token,env=TOKEN --build-arg round=2 -t site .",
        },
        {
            type: "docker run --rm site sh -c 'cat /site/*; ls -A /run/secrets /kept; cat /run/secrets/token'",
            ends: "badly",
            says: /^first line\nsecond line\nprice=\$5\nsecret of 7 letters\nround 2$/m,
            never: /seven77/,
        },
        { type: "docker history --no-trunc site", never: /seven77/ },
        {
            in: "site",
            type: "docker build --no-cache .",
            refused: "anywhere",
            says: /test -s \/run\/secrets\/token .*exit code: 1/,
        },

        // scripts from Windows, without permission, without #!
        { in: "script", type: "docker build --target scripts -t scripts ." },
        { type: "docker run --rm scripts /windows.sh", refused: "anywhere", says: /no such file or directory/ },
        { type: "docker run --rm scripts /plain.sh", refused: "anywhere", ends: 126, says: /permission denied/ },
        { type: "docker run --rm scripts /bare.sh", refused: "anywhere", says: /exec format error/ },
        { in: "script", type: "docker build -t scripts ." },
        { type: "docker run --rm scripts /windows.sh", says: /^it runs$/ },
    ],
});
