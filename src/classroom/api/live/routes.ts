/** Each of these returns a ticket, which opens one WebSocket at `LIVE_PATH` with the caller's rights. */
import * as v from "valibot";
import { nothing, personName, studentId, token } from "../fields";
import { route } from "../route";

const ticket = v.object({ ticket: token });

export const liveRoutes = {
    live: route("student", nothing, ticket),

    /** The connection asks the student for their consent. It claims their raised hand, as a reply does. */
    "board/watch": route("staff", v.object({ student: studentId }), ticket),

    /** The connection shows a terminal to a section or to the class, in place of any other, but to nobody in an exam. */
    "board/present": route("instructor", v.object({ section: v.nullish(personName, null) }), ticket),
};
