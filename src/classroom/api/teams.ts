/** The routes that form teams, and that confirm their members. */
import * as v from "valibot";
import { count, lessonId, nothing, personName, revision, studentId } from "./fields";
import { LIMITS } from "./limits";
import { route } from "./route";

const students = v.pipe(v.array(studentId), v.maxLength(LIMITS.students));

/** What becomes of a group on the roster. "none" takes its members out of their teams, and "skip" leaves them where they are. */
const groupChoiceSchema = v.union([v.picklist(["team", "none", "skip"]), v.object({ mergeInto: revision })]);
export type GroupChoice = v.InferOutput<typeof groupChoiceSchema>;

/** By the groups' keys. A group that is left out gets its suggestion. */
const choices = v.optional(v.record(revision, groupChoiceSchema), {});

const label = v.object({ name: v.string(), section: v.nullable(v.string()) });

/** The students with the same group and section on the roster. */
const proposedGroupSchema = v.object({
    key: revision,
    ...label.entries,
    choice: groupChoiceSchema,
    /** The existing team that it stands for, as that is called now. It takes the group's name if `isRenamed`. */
    team: v.nullable(label),
    isRenamed: v.boolean(),
    /** Such as "TBD". */
    isPlaceholder: v.boolean(),
    /** Groups with nearly its name, or with its name in another section. */
    similar: v.array(v.object({ key: revision, ...label.entries })),
    members: v.array(
        v.object({
            name: v.string(),
            /** Their team now. */
            from: v.nullable(v.string()),
            isMoved: v.boolean(),
            /** The titles of open projects in which the move takes them away from a submission. */
            leaves: v.array(v.string()),
        }),
    ),
});
export type ProposedGroup = v.InferOutput<typeof proposedGroupSchema>;

export const teamRoutes = {
    /** What the roster's groups would change, with these choices. It changes nothing. */
    "board/roster-teams": route(
        "instructor",
        v.object({ choices }),
        v.object({ revision, groups: v.array(proposedGroupSchema) }),
    ),

    /** Refused if the outcome is no longer that of `revision`. Projects that are due or released keep their teams. */
    "board/confirm-teams": route("instructor", v.object({ revision, choices }), nothing),

    /**
     * Moves students to the team `id`, or to the one of this name in their section; null takes them out of theirs. A
     * whole team that is moved to a new name is renamed. It also confirms them. Projects that are due or released keep
     * their teams, unless it is `retroactive`.
     */
    "board/team": route(
        "instructor",
        v.object({
            students,
            team: v.nullable(personName),
            id: v.optional(count),
            retroactive: v.optional(v.boolean(), false),
        }),
        nothing,
    ),

    /** That they are who they say. Until then, a name that was claimed with the join code reaches no team's work. */
    "board/confirm-students": route("staff", v.object({ students }), nothing),

    /** As above, by a confirmed member of the same team. */
    "confirm-teammate": route("student", v.object({ lesson: lessonId, teammate: studentId }), nothing),
};
