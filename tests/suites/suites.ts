/** The suites of `npm test`, in the order of the summary. */
export const suites = {
    types: "TypeScript and Svelte",
    style: "Prettier, ESLint and ShellCheck",
    unit: "everything that needs no VM, including the agent's client against the native agent",
    agent: "the guest's Go programs, natively",
    conformance: "the Docker Hub in the page: the OCI distribution specification's suite, our tests, two clients",
    lint: "the lessons",
    machine: "the guest under Node",
    solve: "the solutions of new and changed lessons, and a smoke test in the VM",
    e2e: "Chromium, as a student",
    deployments:
        "whole lessons from a static site, offline, the portable folder and the package; WebKit (only when named)",
    promises: "each image's contract, checked in the running image (changed packs only, unless named)",
    courses: "documents of courses, typed line by line; prints what works and what cannot (only when named)",
    endurance: "Swarm and Kubernetes through an hour of use, a frozen tab and faults (only when named)",
} as const;

export type SuiteName = keyof typeof suites;

export const suiteNames = Object.keys(suites) as SuiteName[];
