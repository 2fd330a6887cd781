/** The jobs that run test files. Their `seconds` are guesses, used until a duration is recorded. */
import type { Job } from "../job";
import type { ProjectName } from "../projects";
import { inBrowser, isOnRequest, type TestFile } from "../selection/test-files";
import { runVitest } from "./vitest";

/**
 * The unit tests are split into this many jobs, so that they can fill either slot. Neighbours stay together: they import the
 * same modules, which each job transforms once.
 */
const UNIT_SHARDS = 3;

const SECONDS: Record<ProjectName, number> = {
    unit: 2,
    machine: 120,
    promises: 120,
    courses: 300,
    e2e: 300,
    deployments: 1_800,
    endurance: 5_400,
};

export function unitJobs(tests: readonly TestFile[]): Job[] {
    const shards = Math.min(UNIT_SHARDS, Math.ceil(tests.length / 20));
    return Array.from({ length: shards }, (_, shard): Job => {
        const own = tests.filter((_file, index) => Math.floor((index * shards) / tests.length) === shard);
        const files = own.map(({ path }) => path);
        return {
            suite: "unit",
            name: shards === 1 ? "unit" : `unit ${shard + 1}/${shards}`,
            seconds: files.length * SECONDS.unit,
            needs: { go: true, skopeo: true, debian: own.flatMap(({ debian = [] }) => debian) },
            run: context => runVitest("unit", files, context),
        };
    });
}

export function testFileJob(file: TestFile): Job {
    const { path, project, uses, tests, alone, debian, prebuilt = [], slow = false } = file;
    return {
        suite: project,
        name: path,
        seconds: SECONDS[project],
        alone,
        slow: slow || tests.length > 0 || isOnRequest(project),
        subject: { kind: "test", file },
        needs: { packs: [...uses, ...tests], prebuilt, page: inBrowser(project), skopeo: true, debian },
        run: context => runVitest(project, [path], context),
    };
}
