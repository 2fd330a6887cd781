/** Google Classroom: last name, first name, email address, then bare titles above a row of dates and a row of points. */
import { isBlank, isNumber, type Row } from "../cells";
import {
    emailColumn,
    labelledPointsRow,
    leadingRows,
    otherColumns,
    rolesByPlace,
    type Layout,
    type Table,
} from "./layout";

export function googleClassroom(table: Table): Layout | undefined {
    const email = emailColumn(table);
    if (email < 0) return undefined;
    const roles = rolesByPlace(table, email === 2 ? ["last", "first"] : []);
    if (!roles.includes("first") || !roles.includes("last")) return undefined;
    const isLabelled = (row: Row) => row.filter((cell, at) => roles[at] && !isBlank(cell)).length <= 1;
    const values = (row: Row = []) => row.filter((cell, at) => !roles[at] && !isBlank(cell));
    const leading = leadingRows(table, email).filter(isLabelled);
    const [dates, points] = leading;
    const isDatesAndPoints = !values(dates).some(isNumber) && values(points).some(isNumber);
    const pointsRow = labelledPointsRow({ ...table, roles }) ?? (isDatesAndPoints ? points : undefined);
    if (!pointsRow || leading.length < 2) return undefined;
    return {
        kind: "google-classroom",
        roles,
        columns: otherColumns(table.header, roles, pointsRow),
        pointsRow,
        otherRows: leading,
    };
}
