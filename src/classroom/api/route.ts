/** An entry of the route table. */
import type * as v from "valibot";

/**
 * "staff": instructors and assistants. "operator": whoever started the server, with the link that it printed; they are
 * an instructor in each of its classes.
 */
export type Access = "anyone" | "student" | "staff" | "instructor" | "operator";

export const route = <A extends Access, In extends v.GenericSchema, Out extends v.GenericSchema | "stream">(
    access: A,
    request: In,
    response: Out,
): { access: A; request: In; response: Out } => ({ access, request, response });
