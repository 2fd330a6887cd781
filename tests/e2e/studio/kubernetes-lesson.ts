/** A lesson of three steps on a cluster. */
import { step } from "../../browser/step";
import type { RecordedLesson } from "./round-trip";

const ROLLED_OUT = "kubectl rollout status deployment web";

const STEPS = {
    "Deploy nginx": ["kubectl create deployment web --image=nginx", ROLLED_OUT],
    "Scale it": ["kubectl scale deployment web --replicas=2", ROLLED_OUT],
    "Expose it": ["kubectl expose deployment web --port=80"],
};

export const kubernetesLesson: RecordedLesson = {
    course: "kube",
    native: false,
    async record(studio) {
        await studio.newCourse("Kube", "Web", "Deploy a web server.", () =>
            studio.page.getByLabel("Runs on").selectOption("playground/kubernetes"),
        );
        await studio.enter("Record");
        for (const [index, [title, commands]] of Object.entries(STEPS).entries())
            await step(title, async () => {
                await studio.record(`Record step ${index + 1}`, async () => {
                    for (const command of commands) await studio.succeeds(command);
                });
                await studio.add(title, "Run this.");
            });
    },
    async take(lesson, courseId) {
        await lesson.student.open(lesson.url, `@${courseId}/basics/web`);
        for (const [title, commands] of Object.entries(STEPS)) {
            await lesson.student.openStep(title);
            for (const command of commands) {
                await lesson.student.step(title).getByText(command).first().waitFor();
                await lesson.succeeds(command);
            }
            await lesson.passes(title);
        }
        await lesson.page.getByText("You passed all 3 steps").waitFor();
    },
};
