/** The shape of the routes' handlers. The API has authorized the caller and parsed the request before one runs. */
import type { ServerResponse } from "node:http";
import type { Access } from "../api/route";
import type { AccessOf, coreRoutes, ParsedRequest, ResponseOf, RouteName, StreamRoute } from "../api/routes";
import type { Classroom } from "./classroom";
import type { Staff } from "./data/staff";
import type { Student } from "./data/students";

interface StaffCaller {
    room: Classroom;
    response: ServerResponse;
    staff: Staff;
    secret: string;
}

interface Callers {
    anyone: { room: Classroom };
    student: {
        room: Classroom;
        student: Student;
        token: string;
        /** As `ClassDatabase.write`, but only if the student is still signed in by then. */
        write<T>(change: () => T): Promise<T>;
    };
    staff: StaffCaller;
    instructor: StaffCaller;
    operator: StaffCaller;
}

export type Caller<A extends Access> = Callers[A];

/** A stream's handler writes the response itself. */
type Handler<R extends RouteName> = (
    request: ParsedRequest<R>,
    caller: Caller<AccessOf<R>>,
) => R extends StreamRoute ? Promise<void> : ResponseOf<R> | Promise<ResponseOf<R>>;

/** One for each route in a part of the table. */
export type HandlersOf<Table> = { [R in keyof Table & RouteName]: Handler<R> };

/** One for each core route with this access. */
export type Handlers<A extends Access> = {
    [R in keyof typeof coreRoutes as AccessOf<R> extends A ? R : never]: Handler<R>;
};
