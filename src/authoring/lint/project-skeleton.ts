/** What `new project` and the studio write: a web server in an image, with a hidden item, a report and a sample. */
import { SAMPLES_FOLDER } from "../../course/format/parse/project";

const dockerfile = (user: string): string => `FROM busybox:latest
COPY site /www
${user}CMD ["httpd", "-f", "-p", "8000", "-h", "/www"]
`;

const PAGE = "<h1>Hello</h1>\n";

/** By path in the project's folder. */
export const projectFiles = (
    id: string,
    title: string,
    summary = "Package a web site as an image.",
): Record<string, string> => ({
    "lesson.md": `---
id: ${id}
title: ${JSON.stringify(title)}
summary: ${JSON.stringify(summary)}
version: 1
difficulty: beginner
minutes: 120
project: true
objectives:
  - Package an application of your own
requires:
  images: ["busybox:latest"]
open:
  panes: [editor, terminal]
samples:
  runs-as-root: 60
---
Write a \`Dockerfile\` for an image that serves the folder \`site\` on port 8000, as an ordinary user.

## It builds {#build}

The image builds from your files alone.

## It serves the site {#serve}

A container of it responds with your page.

## Your report {#report}

In \`REPORT.md\`, explain how you chose the base image.
`,
    "checks.yaml": `build:
  goal: an image that builds
  points: 20
  prepare:
    run: [docker build -t site .]
  expect:
    - image: { ref: site }
serve:
  goal: the page on port 8000
  points: 40
  needs: [build]
  prepare:
    run: [docker run -d --name site -p 8000:8000 site]
  expect:
    - http: { port: 8000, contains: Hello }
report:
  goal: a report
  points: 20
  manual: true
  scheme:
    no-reason: { text: It names the base image without a reason., deduction: 10 }
    no-other: { text: It compares the base image with no other., deduction: 5 }
`,
    "hidden.yaml": `user:
  goal: It does not run as root
  points: 20
  needs: [serve]
  expect:
    - script:
        name: an ordinary user
        in: site
        run: test "$(id -u)" != 0 || { echo "The server runs as root."; exit 1; }
`,
    "start/site/index.html": PAGE,
    "solution/Dockerfile": dockerfile("USER nobody\n"),
    "solution/site/index.html": PAGE,
    "solution/REPORT.md": "BusyBox is small, and has a web server.\n",
    [`${SAMPLES_FOLDER}/runs-as-root/Dockerfile`]: dockerfile(""),
    [`${SAMPLES_FOLDER}/runs-as-root/site/index.html`]: PAGE,
});
