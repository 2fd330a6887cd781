/** The shape of the routes' handlers. The API has authorized the caller and parsed the request before one runs. */
import type { ServerResponse } from "node:http";
import type { Access, ParsedRequest, ResponseOf, RouteFor, StreamRoute } from "../api/routes";
import type { Classroom } from "./classroom";
import type { Student } from "./data/students";

interface Callers {
    anyone: { room: Classroom };
    student: {
        room: Classroom;
        student: Student;
        token: string;
        /** As `ClassDatabase.write`, but only if the student is still signed in by then. */
        write<T>(change: () => T): Promise<T>;
    };
    instructor: { room: Classroom; response: ServerResponse };
}

export type Caller<A extends Access> = Callers[A];

/** One for each route with this access. A stream's handler writes the response itself. */
export type Handlers<A extends Access> = {
    [R in RouteFor<A>]: (
        request: ParsedRequest<R>,
        caller: Caller<A>,
    ) => R extends StreamRoute ? Promise<void> : ResponseOf<R> | Promise<ResponseOf<R>>;
};
