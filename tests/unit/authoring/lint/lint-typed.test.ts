import { expect, test } from "vitest";
import { lintedKinds } from "../../../../src/course/checks/reference/remarks";
import { formatProblems, lintCourse } from "../../../../src/authoring/lint/lint";
import { lineProblem } from "../../../../src/authoring/lint/lint-typed";
import { broken, kinds } from "../../course/format/fixture";

const bundled = [{ ref: "busybox:latest", architecture: "386" }];
const codeOf = (text: string) => lineProblem({ text, file: "solve.sh", line: 1 })?.code;

test.each([
    "docker run -d busybox \\",
    "echo 'one",
    'docker exec web sh -c "echo',
    "cat > app.py <<EOF",
    'cat <<-"END" > x',
    "docker ps |",
])("a line for which the shell waits for more: %s", line => expect(codeOf(line)).toBe("lesson.unfinished-line"));

test.each([
    "docker stats",
    "docker events --since 1m",
    "docker run -it busybox",
    "docker exec -it web bash",
    "tail -f log",
    "nano app.py",
])("a command that never ends: %s", line => expect(codeOf(line)).toBe("lesson.endless-line"));

test.each([
    "docker stats --no-stream",
    "timeout 5 docker events",
    "docker events --until 0s",
    "docker run -it busybox true",
    "docker run -dit busybox",
    "docker exec web sh -c 'echo \"it is\" <<< 1'",
    "echo it\\'s # it's",
    "cat <<< words",
    "docker stats &",
    "cat > notes <<EOF\ntop\nEOF",
    'docker ps --format "{{.Names}}" | head -n 1',
])("a line that ends: %s", line => expect(codeOf(line)).toBeUndefined());

test("a tab would not arrive", () => expect(codeOf("cat > Makefile <<EOF\n\tls\nEOF")).toBe("lesson.typed-tab"));

test("problems name the line of solve.sh", () => {
    const { problems } = lintCourse(broken("solve.sh", "docker build -t small .", "docker build \\"), kinds, bundled);
    expect(formatProblems(problems)).toMatch(/solve\.sh:5: .*\[lesson\.unfinished-line\]/);
});

test("an image that nothing makes and the sandbox lacks", () => {
    const said = (line: string) =>
        formatProblems(
            lintCourse(
                broken("solve.sh", "docker build -t small .", `docker build -t small .\n${line}`),
                kinds,
                bundled,
            ).problems,
        );
    expect(said("docker run -d --name shop redis:8")).toMatch(
        /solve\.sh:6: note: The sandbox does not have the image redis:8/,
    );
    for (const line of [
        "docker run small",
        "docker run busybox true",
        "docker run $IMAGE",
        "docker pull localhost:5000/x",
    ])
        expect(said(line)).toBe("");
});

test.each([
    ["mounts: { /data: ./data }", "/workspace/data"],
    ["mounts: { /data: site/data }", "/workspace/data"],
    ["mounts: { data: results }", "such as /data"],
])("a folder that Docker reports otherwise: %s", (field, advice) => {
    const files = broken("checks.yaml", "    - image: { ref: small }", `    - container: { name: web, ${field} }`);
    expect(formatProblems(lintCourse(files, lintedKinds, bundled).problems)).toContain(advice);
});
