/** A lesson as the parser returns it: everything is checked, and defaults are filled in. The schema is in schema.ts. */
import type { FileSystemTree } from "@webcontainer/api";
import type { NamedChoice } from "../../shared/domain/choice-ids";
import type { Place } from "../../shared/domain/hosts";
import type { KernelFeature } from "../../shared/domain/sandbox-offer";
import type { LessonCluster } from "./cluster-setup/cluster";
import type { Term } from "./glossary/terms";
import type { Recap, RecapCommand } from "./recap/schema";
import type { Scene } from "./setup";
import type { Variables } from "./variables";
import type { CourseAbout, Scoring } from "./schema/course-schema";

export interface Course {
    /** undefined: it has no course.yaml that can be read. */
    about: CourseAbout | undefined;
    parts: Part[];
}

export interface Part {
    id: string;
    title: string;
    summary: string;
    /** Left out if it is made from the lessons' recaps. */
    cheatSheet?: RecapCommand[];
    lessons: Lesson[];
}

export interface Lesson {
    /** "images/flask". Stable. */
    id: string;
    title: string;
    summary: string;
    /** A higher version means that old progress no longer counts. */
    version: number;
    difficulty: "beginner" | "intermediate" | "advanced";
    minutes: number;
    /** Tag of the course's language; undefined until the course's rules apply. */
    language?: string;
    /** The languages that it is translated into, and this student's values for the variables in them. Only the page has them. */
    translations?: { languages: string[]; variables: Variables };
    /** No points are shown or counted. */
    practice?: boolean;
    /** What help costs in its course; left out if it is free. */
    scoring?: Scoring;
    /** It gives no commands and shows no solutions. */
    challenge?: true;
    /** A short repair with a new cause at each attempt. It is not part of the course's sequence, and earns no points. */
    drill?: true;
    /** Its steps are the items of a rubric, which the student's final files decide in a fresh machine. */
    project?: true;
    /** Of a project. Students never get them. */
    samples?: Sample[];
    /** Of a project. */
    suite?: Suite;
    /** The student starts a clock that counts down its `minutes`. */
    timed?: true;
    /** It was published without its solution: `solution` and each step's `solve` are empty. */
    withheld?: Withheld;
    /** By variable: how many variants it has. Left out if no variable has any. */
    variants?: Record<string, number>;
    objectives: string[];
    recap?: Recap | undefined;
    /** The terms of the glossary that it links to. Only the page has them. */
    terms?: Term[];
    requires: {
        lessons: string[];
        images: string[];
        /** Other images may answer for those that are missing. */ standIns: boolean;
        /** MB, at least */ memory: number;
        /** As its author declared them; `kernelNeedsOf` finds more. */ kernel?: KernelFeature[] | undefined;
    };
    open: {
        panes: ("editor" | "terminal" | "preview" | "cluster" | "lab")[];
        /** What the lab shows first. */
        lab?: "graph" | "layers" | "calls" | undefined;
        file: string | undefined;
    };
    /** Its setup is the beginning of `prepare`. */
    cluster?: LessonCluster | undefined;
    /** Set before the student begins. */
    prepare?: Scene;
    /** This scene is set ahead of time, once for everybody. */
    ahead?: true;
    /** Prose before the first step, Markdown. */
    introduction: string;
    steps: Step[];
    /** The files that the workspace starts with, and those that the solution writes over them. */
    start: FileSystemTree;
    solution: FileSystemTree;
}

/** suite-schema.ts describes the fields. */
export interface Suite {
    image: string;
    setup?: string | undefined;
    run: string;
    minutes: number;
    files: FileSystemTree;
}

/** A comment of a marking scheme. */
export interface SchemeComment {
    id: string;
    text: string;
    deduction: number;
}

/** A submission to a project, with which `solve` proves the rubric. */
export interface Sample {
    name: string;
    /** What the tests must give it. */
    points: number;
    files: FileSystemTree;
}

/** What a withheld solution uses, for which the page prepares. */
export interface Withheld {
    files: boolean;
    compose: boolean;
    /** As `indexesUsedBy` names them. */
    indexes: string[];
    /** Of a project. */
    hiddenItems?: Pick<Step, "id" | "points">[];
}

export interface Step {
    id: string;
    title: string;
    /** The step's goal in one line, always visible on a phone. */
    goal: string;
    /** Markdown with our fences and links; see fences.ts. */
    prose: string;
    /** As the prose, shown when the step has passed; left out if there is nothing. */
    after?: string;
    points: number;
    /** level: all checks hold at the same time. edge: each has held once, and the step stays passed. */
    mode: "level" | "edge";
    /** Steps of this lesson that come first. */
    needs: string[];
    /** Set when the student reaches the step. */
    prepare?: Scene;
    /** What opens when the student reaches the step. */
    open?: "graph" | "layers" | "calls" | "cluster" | "preview";
    expect: Expectation[];
    /** An `answer` check looks at what the student answered. placed-questions.ts says where they stand. */
    questions: Question[];
    /** Sentences that replace a check's own, by failure code ("container.exited"). */
    why: Record<string, string>;
    /** Up to three, from vague to exact. */
    hints: string[];
    /** What a machine types to pass, in order; `solveActions` in solve-script.ts separates commands, saves and answers. */
    solve: string[];
    /** What `solve` tries before the solution, and the step must refuse; left out if there is nothing. */
    wrong?: WrongAnswer[];
    /** Other right ways, which `solve` types in place of the solution in its later runs; left out if there are none. */
    accepts?: OtherWay[];
    /** What `solve --prose` verifies; left out if there is nothing. */
    observe?: Observation[];
    /** Staff give its points. */
    manual?: true;
    /** For those who mark it. Students never get it. */
    scheme?: SchemeComment[];
    /** It stands for a project's hidden item, and has only that item's points. */
    hiddenItem?: true;
    /** The hidden item itself, from hidden.yaml. */
    revealed?: Step;
    /** From hidden.yaml, which students never get; left out if it has nothing for this step. */
    hidden?: { expect: Expectation[]; wrong: WrongAnswer[] };
}

/** A claim about what a command prints; observations/schema.ts describes the fields. */
export interface Observation {
    id: string;
    first: string[];
    run?: string | undefined;
    prints: string[];
    lacks: string[];
    /** Seconds. */
    within: number;
    proves: Record<string, string>;
}

/** Lines as in solve.sh that pass the step too. */
export interface OtherWay {
    /** For people. */
    name: string;
    run: string[];
}

/** A plausible wrong answer. */
export interface WrongAnswer {
    /** For people. */
    name: string;
    /** Lines as in solve.sh. */
    run: string[];
    /** The failure code that the step's checks must give. */
    code: string;
    /** Commands. */
    undo: string[];
}

/** A question in a step. Without choices the student types the answer. */
export interface Question {
    id: string;
    ask: string;
    choices: string[];
    /** In a translation: how each of `choices` is shown. */
    labels?: string[];
    /** The same choices, if they have ids. */
    named?: NamedChoice[];
    /** Several may be chosen; the answer is one text, see several-choices.ts. */
    several?: true;
    /** It takes a longer text, which staff mark. */
    written?: true;
    /** It is asked before the command that shows the answer, so a wrong answer is no mistake. */
    prediction?: true;
    /** Whether the review asks it, or in which words. Left out: src/course/practice/stands-alone.ts decides. */
    review?: boolean | { ask?: string | undefined; explain?: string | undefined };
}

/** One check of a step: the kind's name, and its fields as that kind's own schema parsed them. */
export interface Expectation {
    kind: string;
    spec: unknown;
    /** Where it looks; in the VM if left out. */
    on?: Place;
}

/** A mistake in a lesson's files. `line` and `column` count from 1. */
export interface Problem {
    file: string;
    line: number;
    /** Where the field or value begins, if that is known. */
    column?: number;
    /** "lesson.unknown-field" */ code: string;
    message: string;
    advice: string;
    /** For information only: nothing is wrong. */ note?: true;
}
