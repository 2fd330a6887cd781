import { describe, expect, test } from "vitest";
import { importFiles, importNamed, scenario } from "./imported";

describe("a course of scenarios", async () => {
    const result = await importNamed("killercoda", "harbour");
    const [boat] = result.parsed;
    const step = (id: string) => boat!.steps.find(step => step.id === id)!;

    test("its lessons have no problems, in the order of structure.json", () => {
        expect(result.lint).toBe("");
        expect(result.parsed.map(({ id, title }) => [id, title])).toEqual([
            ["harbour/launch-the-first-boat", "Launch the first boat"],
            ["harbour/bare", "Bare"],
        ]);
    });

    test("what the scenario says of itself is in the front matter", () => {
        expect(boat).toMatchObject({
            summary: "A web server in a container, its page in your folder.",
            difficulty: "intermediate",
            minutes: 15,
            requires: { images: ["busybox", "nginx:1.29", "ubuntu:22.04"], standIns: true },
        });
    });

    test("marks behind code become fences, and Docker's templates stay", () => {
        expect(step("serve-a-page").prose).toMatchInlineSnapshot(`
          "Start a server for the page:

          \`\`\`bash run
          docker run -d --name boat \\
            -p 8080:80 -v /workspace/site:/usr/share/nginx/html nginx:1.29
          \`\`\`

          See its name with \`docker ps --format '{{.Names}}'\`, or copy \`docker inspect boat\`; do not run \`rm -rf /\`.

          \`\`\`bash run
          docker ps --format '{{.Names}}'
          \`\`\`

          \`\`\`text copy
          docker inspect boat
          \`\`\`

          - \`\`\`bash run
            docker logs -f boat
            \`\`\`
          - \`\`\`bash run interrupt
            docker ps
            \`\`\`

          Open [the page](port:8080/index.html), port [port 8080](port:8080) or choose one here.

          \`\`\`text copy
          curl -s http://localhost:8080
          \`\`\`

          ### What is a volume?

          **Info**

          A folder that a container and its host share."
        `);
    });

    test("folded tips and the solution become the hints", () => {
        expect(step("serve-a-page").hints).toEqual([
            "A flag of `docker run` mounts a folder.",
            "It is `-v`, with two paths and a colon between them.",
            "```bash run\ndocker run -d --name boat -p 8080:80 -v /workspace/site:/usr/share/nginx/html nginx:1.29\n```",
        ]);
    });

    test("a script with bash's own words is run by bash, and one that starts no container only reads", () => {
        expect(step("serve-a-page").expect).toEqual([
            {
                kind: "script",
                spec: {
                    name: 'what the step "Serve a page" asks for',
                    reads: true,
                    timeout: 60,
                    run: [
                        "bash /proc/self/fd/3 3<<'VERIFY'",
                        "set -e",
                        '[[ "$(docker inspect -f \'{{.State.Running}}\' boat)" == "true" ]]',
                        "curl -sf http://localhost:8080 > /dev/null",
                        'echo "done"',
                        "VERIFY\n",
                    ].join("\n"),
                },
            },
        ]);
    });

    test("a script that starts a container does not run by itself", () => {
        expect(step("paint-it-blue").expect).toMatchObject([{ kind: "script", spec: { reads: false } }]);
    });

    test("a step without a script asks for its last command, and one without anything asks whether it was read", () => {
        expect(step("look-around").expect).toMatchObject([{ kind: "command", spec: { ran: "docker images" } }]);
        expect(step("missing-text").expect).toMatchObject([{ kind: "answer", spec: { question: "read" } }]);
        expect(step("missing-text").solve).toEqual(["#: answer read = Yes, go on"]);
    });

    test("scripts set the scene, the background's hidden", () => {
        expect(boat!.prepare).toMatchObject({
            hidden: true,
            run: [
                "chmod +x /usr/local/bin/horn.sh",
                "bash /opt/lesson/intro-background.sh",
                "bash /opt/lesson/intro-foreground.sh",
            ],
        });
        expect(step("paint-it-blue").prepare).toMatchObject({
            hidden: false,
            run: ["bash /opt/lesson/paint-it-blue-foreground.sh"],
        });
    });

    test("assets for /root are the student's files, and others go into the machine", () => {
        expect(Object.keys(boat!.start)).toEqual(["paint", "site"]);
        expect(boat!.prepare!.files.map(({ path }) => path)).toContain("/usr/local/bin/horn.sh");
        expect(result.text("start/paint/Dockerfile")).toContain("WORKDIR /root");
    });

    test("what a machine types: no command twice, several lines as one, and nothing that waits for keys", () => {
        expect(result.text("solve.sh")).toMatchInlineSnapshot(`
          "# What a machine types to pass the lesson.

          ## step: serve-a-page
          docker run -d --name boat -p 8080:80 -v /workspace/site:/usr/share/nginx/html nginx:1.29
          docker ps --format '{{.Names}}'
          # docker logs -f boat   (does not end by itself)
          docker ps

          ## step: paint-it-blue
          eval $'cat > /workspace/paint/colour.txt <<END\\nblue\\nEND'
          cd /workspace/paint && docker build -t painted .
          # vi /workspace/paint/colour.txt   (waits for keys)
          docker run --rm kubernetes/pause:go
          docker run --rm ubuntu:22.04 cat /etc/os-release
          docker run --rm painted

          ## step: look-around
          docker images

          ## step: missing-text
          #: answer read = Yes, go on
          "
        `);
    });

    test("what could not be converted is told with its place", () => {
        expect(result.told).toMatchSnapshot();
    });
});

describe("Markdown", () => {
    const prose = (step: string, more?: Record<string, string>) =>
        importFiles("killercoda", scenario(step, more)).parsed[0]!.steps[0]!.prose;

    test.each([
        [
            "a mark after a fence in a list",
            "1. Do:\n   ```\n   ls\n   ```{{exec}}\n2. Done",
            "1. Do:\n   ```bash run\n   ls\n   ```\n2. Done",
        ],
        ["the older names", "`ls`{{execute T2}}", "```bash run terminal=2\nls\n```"],
        [
            "a mark in a table",
            "| a |\n| --- |\n| `ls`{{exec}} |\n\nAfter",
            "| a |\n| --- |\n| `ls` |\n\n```bash run\nls\n```\n\nAfter",
        ],
        ["a fence with nothing to run", "```\n```{{exec}}", "```bash\n```"],
        ["an unknown language", "```brainfog\n+\n```{{copy}}", "```text copy\n+\n```"],
        ["a port within a longer address", "[x](http://{{TRAFFIC_HOST1_80}}/a?b=c)", "[x](port:80/a?b=c)"],
        ["the machine's own address", "Open <http://localhost:3000/x>.", "Open [localhost:3000/x](port:3000/x)."],
        ["headings", "# One\n\nTwo\n---\n\n## Three", "### One\n\n#### Two\n\n#### Three"],
        ["HTML", "<p>a <b>b</b><br/> <code>c</code> <name></p>", "a **b** `c` <name>"],
        ["HTML in code", "`<b>` and\n\n```html\n<b>\n```", "`<b>` and\n\n```html\n<b>\n```"],
        ["an alert", "> [!WARNING]\n> Hot", "> **Warning.**\n> Hot"],
        ["a picture that is missing", "![A boat](boat.png)", "*(A boat)*"],
        [
            "Docker's templates",
            "Use `{{.ID}}`, {{json .}} and {{range .Mounts}}",
            "Use `{{.ID}}`, {{json .}} and {{range .Mounts}}",
        ],
        [
            "a link with its address elsewhere",
            "See [a][1], [b] and ![c][2].\n\n[1]: ./a.md\n[b]: https://b.example\n[2]: c.png",
            "See a, [b](https://b.example) and *(c)*.",
        ],
        ["a title that the step has already", "# Only\n\nText", "Text"],
        [
            "a path in a container",
            "`docker exec a ls /root` and `-v /root/a:/root`",
            "`docker exec a ls /root` and `-v /workspace/a:/root`",
        ],
        ["a file of the home folder", "`cat /root/.bashrc ~/.vimrc ~/a`", "`cat /root/.bashrc ~/.vimrc /workspace/a`"],
    ])("%s", (_name, source, expected) => {
        expect(prose(source)).toBe(expected);
        expect(importFiles("killercoda", scenario(source)).lint).toBe("");
    });

    test("a fence within <details> that belongs to the prose still runs", () => {
        expect(prose("<details><summary>More</summary>\n\n```\nls\n```{{exec}}\n</details>\n")).toBe(
            "**More**\n\n```bash run\nls\n```",
        );
    });
});

test("what is folded away within a hint is told", () => {
    const source =
        "<details><summary>Hint</summary>\n\nOne\n\n<details><summary>More</summary>two</details>\n</details>";
    expect(importFiles("killercoda", scenario(source)).parsed[0]!.steps[0]!.hints[0]).toBe("One\n\n**More**\n\ntwo");
});

test.each([
    ["a program that is not here", "podman ps", "This needs podman, which the sandbox lacks."],
    [
        "the internet",
        "ls\ncurl -L https://example.org/a.tgz | tar x",
        "step.md:3: This fetches something from the internet",
    ],
])("%s is told", (_name, command, told) => {
    expect(importFiles("killercoda", scenario(`\`\`\`\n${command}\n\`\`\`{{exec}}`)).told).toContain(told);
});

test("a word in a sentence and the machine's own address are not told", () => {
    const { told } = importFiles(
        "killercoda",
        scenario("Like kubectl get pods.\n\n`curl http://localhost:80`{{exec}}"),
    );
    expect(told).not.toContain("import.left-out");
});

test("a Dockerfile whose image is not here is in the workspace, the image is told, and the linter has no problem", () => {
    const files = scenario("Build it.", { "assets/Dockerfile": "# mine\nFROM nobody/nothing:1\n" });
    const index = JSON.parse(files.get("index.json")!) as { details: object };
    Object.assign(index.details, { assets: { host01: [{ file: "Dockerfile", target: "/root/app" }] } });
    const { parsed, lint, told } = importFiles("killercoda", files.set("index.json", JSON.stringify(index)));
    expect(lint).toBe("");
    expect(told).toContain("assets/Dockerfile:2: The sandbox has no image nobody/nothing:1");
    expect(parsed[0]!.prepare!.files.map(({ path }) => path)).toEqual(["app/Dockerfile"]);
});

test("of a compose file only the images that it does not build are needed", () => {
    const { parsed } = importFiles(
        "killercoda",
        scenario("```yaml\nservices:\n  a: { image: 'mine:1', build: . }\n  b:\n    image: redis:8\n```"),
    );
    expect(parsed[0]!.requires.images).toEqual(["redis:8"]);
});

describe("sources with mistakes", () => {
    const failing = (files: Record<string, string>) => () => importFiles("killercoda", new Map(Object.entries(files)));

    test("no index.json", () => {
        expect(failing({ "notes.md": "" })).toThrowError(
            expect.objectContaining({ code: "import.no-scenario", message: expect.stringContaining("index.json") }),
        );
    });

    test("broken JSON, with its line", () => {
        expect(failing({ "index.json": '{\n  "title": "A"\n  "details": {}\n}' })).toThrowError(
            expect.objectContaining({
                code: "import.bad-json",
                message: "index.json:3: This is not JSON: comma expected.",
            }),
        );
    });

    test("an empty index.json", () => {
        expect(failing({ "index.json": "" })).toThrowError(expect.objectContaining({ code: "import.bad-json" }));
    });

    test("nothing to make steps of", () => {
        expect(failing({ "index.json": "{}" })).toThrowError(expect.objectContaining({ code: "import.no-steps" }));
    });

    test("a text outside the folder is missing", () => {
        const { told } = importFiles(
            "killercoda",
            new Map([["index.json", '{ "details": { "steps": [{ "text": "../../secret.md" }] } }']]),
        );
        expect(told).toContain("index.json:1: The text ../../secret.md is missing.");
    });

    test("comments and a last comma are no mistake", () => {
        const files = scenario("Read.");
        files.set("index.json", `// mine\n${files.get("index.json")!.replace("]", ",]")}`);
        expect(importFiles("killercoda", files).lint).toBe("");
    });
});

describe("the target", () => {
    const first = importFiles("killercoda", scenario("Read."), "mine");
    const there = new Map([...first.files].map(([path, content]) => [`lessons/${path}`, content]));

    test("is made with its part", () => {
        expect([...first.files.keys()]).toEqual([
            "course.yaml",
            "01-mine/part.yaml",
            "01-mine/01-small/lesson.md",
            "01-mine/01-small/checks.yaml",
            "01-mine/01-small/solve.sh",
        ]);
    });

    test("a second scenario gets the next number, and the part stays", () => {
        const files = scenario("Read.");
        files.set("index.json", files.get("index.json")!.replace("Small", "Large"));
        const second = importFiles("killercoda", files, "other", there, "mine");
        expect([...second.files.keys()][0]).toBe("01-mine/02-large/lesson.md");
        expect(second.lint).toBe("");
    });

    test("another part gets the next number", () => {
        const other = importFiles("killercoda", scenario("Read."), "other", there);
        expect([...other.files.keys()][0]).toBe("02-other/part.yaml");
        expect(other.lint).toBe("");
    });

    test("a lesson that is there is not overwritten", () => {
        expect(() => importFiles("killercoda", scenario("Read."), "mine", there)).toThrowError(
            expect.objectContaining({
                code: "import.exists",
                message: "There is already a lesson mine/small, in course/01-mine/01-small.",
            }),
        );
    });
});
