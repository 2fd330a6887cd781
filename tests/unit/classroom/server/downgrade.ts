/** Turns a class into one of an earlier schema, for states that the releases' fixtures do not have. */
import { renameSync } from "node:fs";
import { join } from "node:path";
import sqlite from "node-sqlite3-wasm";
import { DATABASE_NAME } from "../../../../src/classroom/server/data/database-file";
import { APPLICATION_ID, migrations } from "../../../../src/classroom/server/data/schema";

/** Keeps the tables and columns that `version` had. The class must be closed. */
export function downgrade(folder: string, version: number): void {
    const [path, draft] = [join(folder, DATABASE_NAME), join(folder, "earlier.sqlite")];
    const database = new sqlite.Database(draft);
    const names = (sql: string): string[] => database.all(sql).map(({ name }) => name as string);
    database.exec("PRAGMA locking_mode = EXCLUSIVE; PRAGMA foreign_keys = OFF");
    database.exec(`BEGIN; ${migrations.slice(0, version).join(";")}; COMMIT`);
    database.run("ATTACH ? AS later", path);
    const later = names("SELECT name FROM later.sqlite_schema");
    database.exec("BEGIN");
    for (const table of names("SELECT name FROM main.sqlite_schema WHERE type = 'table'")) {
        if (!later.includes(table)) continue;
        const columnsIn = (schema: string): string => `SELECT name FROM pragma_table_info('${table}', '${schema}')`;
        const columns = names(`${columnsIn("main")} INTERSECT ${columnsIn("later")}`).map(name => `"${name}"`);
        database.exec(
            `DELETE FROM main.${table}; INSERT INTO main.${table} (${columns}) SELECT ${columns} FROM later.${table}`,
        );
    }
    database.exec(`PRAGMA application_id = ${APPLICATION_ID}; PRAGMA user_version = ${version}; COMMIT`);
    database.close();
    renameSync(draft, path);
}
