/** Checks of Drydock's own course, with what students write. */
import { describe, expect, test } from "vitest";
import { judgeAnswer, type AnswerSpec } from "../../../../src/course/checks/kinds/answer/answer";
import { runChecks } from "../../../../src/course/checks/runner/run";
import type { Step } from "../../../../src/course/format/lesson";
import { lessonsToSolve } from "../../authoring/cached-course";
import { check, sourcesOf } from "./fakes";

const stepOf = (lesson: string, step: string): Step =>
    lessonsToSolve()
        .find(({ id }) => id === lesson)!
        .steps.find(({ id }) => id === step)!;

describe("the Flask lesson's Dockerfile", () => {
    const LINES = [
        "FROM python:3.13-slim",
        "WORKDIR /app",
        "COPY requirements.txt .",
        "RUN pip install -r requirements.txt",
        "COPY . .",
        'ENTRYPOINT ["python"]',
        'CMD ["app.py"]',
    ];

    /** `line` counts from 1. */
    async function failuresWith(line: number, text: string): Promise<string[]> {
        const files = { Dockerfile: LINES.with(line - 1, text).join("\n") };
        const checks = stepOf("images/flask", "dockerfile").expect.filter(({ kind }) => kind === "file");
        const results = await runChecks(checks, sourcesOf({ files }));
        return results.flatMap(({ result }) => (result.status === "pass" ? [] : [result.message]));
    }

    test.each<[number, string]>([
        [1, "from docker.io/library/python:3.13-slim as app"],
        [2, "WORKDIR /app/"],
        [3, "COPY ./requirements.txt ./"],
        [3, "COPY requirements.txt /app/"],
        [3, "COPY requirements.txt requirements.txt"],
        [3, 'COPY ["requirements.txt", "/app/requirements.txt"]'],
        [4, "RUN pip3 install --no-cache-dir \\\n  --requirement requirements.txt"],
        [4, "RUN python -m pip install -qr ./requirements.txt --no-cache-dir"],
        [4, "RUN pip install --upgrade pip && pip install --requirement=/app/requirements.txt"],
        [4, 'RUN ["pip", "install", "-r", "requirements.txt"]'],
        [5, "COPY ./ /app"],
        [5, "COPY app.py ."],
        [5, "COPY app.py app.py"],
        [5, "COPY *.py ./"],
        [6, 'ENTRYPOINT [ "python3", "-u" ]'],
        [6, 'ENTRYPOINT ["/usr/local/bin/python3.13"]'],
        [7, 'CMD ["./app.py"]'],
        [7, 'CMD [ "/app/app.py" ]'],
    ])("line %i may be %s", async (line, text) => expect(await failuresWith(line, text)).toEqual([]));

    test.each<[number, string, string]>([
        [1, "FROM python:3.13-slimm", "`FROM python:3.13-slim`"],
        [3, "COPY requirements.txt", "no destination"],
        [3, "COPY requirements.txt /tmp/", "`COPY requirements.txt .`"],
        [3, "COPY . requirements.txt", "`COPY requirements.txt .`"],
        [4, "RUN pip install requirements.txt", "`RUN pip install -r requirements.txt`"],
        [4, "RUN pip uninstall -r requirements.txt", "`RUN pip install -r requirements.txt`"],
        [4, "RUN pip install -r /requirements.txt", "`RUN pip install -r requirements.txt`"],
        [5, "COPY .", "no destination"],
        [5, "COPY . /src", "`COPY . .`"],
        [5, "COPY requirements.txt .", "`COPY . .`"],
        [6, "ENTRYPOINT python", '`ENTRYPOINT ["python"]`'],
        [6, 'ENTRYPOINT ["python app.py"]', '`ENTRYPOINT ["python"]`'],
        [6, 'ENTRYPOINT ["/usr/bin/python3"]', "/usr/bin/python"],
        [7, "CMD app.py", '`CMD ["app.py"]`'],
        [7, "CMD python app.py", '`CMD ["app.py"]`'],
        [7, 'CMD ["python", "app.py"]', '`CMD ["app.py"]`'],
        [7, 'CMD ["myapp.py"]', '`CMD ["app.py"]`'],
        [7, 'CMD ["app.py"]\nCMD ["python", "app.py"]', '`CMD ["app.py"]`'],
    ])("line %i cannot be %s", async (line, text, advice) =>
        expect(await failuresWith(line, text)).toEqual([expect.stringContaining(advice)]),
    );
});

test("a question that asks for a whole number takes it with a word beside it", async () => {
    const specs = lessonsToSolve()
        .flatMap(({ steps }) => steps)
        .flatMap(({ expect: checks, questions }) =>
            checks
                .flatMap(({ kind, spec }) => (kind === "answer" ? [spec as AnswerSpec] : []))
                .filter(spec => questions.some(({ id, choices }) => id === spec.question && choices.length === 0)),
        )
        .filter(({ accept }) => /^\d+$/.test(accept?.[0] ?? ""));
    expect(specs.map(({ question }) => question)).toContain("inside-port");
    for (const spec of specs) {
        const right = Number(spec.accept![0]);
        expect.soft((await judgeAnswer(spec, `port ${right}`)).status, spec.question).toBe("pass");
        expect.soft((await judgeAnswer(spec, `port ${right + 1000}`)).status, spec.question).toBe("fail");
    }
});

test.each([
    [{}, "The step's instructions"],
    [{ image: "greeting:1.0" }, "`docker run greeting:1.0`"],
    [{ name: "page" }, "`docker run --name page"],
])("a container %j that has never started may not exist yet", async (attributes, advice) => {
    expect(await check("event", { type: "container", action: "start", attributes }, {})).toMatchObject({
        message: expect.stringContaining(advice),
    });
});
