/** Which columns of a roster identify a student, by the headings that an LMS or a person gives them. */
import { isEmail } from "./cells";
import { foldWords } from "./names";

export type Role = "name" | "first" | "last" | "email" | "id";

/** In English, German, French, Spanish, Portuguese, Italian and Dutch; written as `foldWords` returns them. */
const HEADINGS: Record<Role, RegExp> = {
    name: /^((student|full|display|sortable|learner|participant) ?)?name$|^(student|learner|participant)s?$|^names$|^last (name )?first( name)?$|^(vollstandiger name|nom complet|nombre completo|nome completo|volledige naam|naam)$/,
    first: /^(first|given|fore) ?names?$|^(first|vorname|prenom|nombre|nome|voornaam)$/,
    last: /^(last|family|sur) ?names?$|^(last|nachname|familienname|nom|nom de famille|apellidos?|apellido s|sobrenome|apelido|cognome|achternaam)$/,
    email: /^(student )?(e ?)?mail( ?(address|adresse|adres))?$|^(adresse (de courriel|e ?mail)|courriel|direccion de correo|correo( electronico)?|endereco de e ?mail|indirizzo e ?mail)$/,
    id: /^((sis|student|user|login|integration|net|org ?defined|sis user|sis login) ?)?id$|^(id|student|matriculation|registration) (number|no|nr)$|^(identifier|user ?name|login|id nummer|matrikelnummer|matrikelnr|anmeldename|benutzername|numero d identification|nom d utilisateur|identifiant|numero de id|nombre de usuario|numero de identificacao|matricola|codice identificativo|studentnummer|gebruikersnaam)$/,
};

const ROLES = Object.keys(HEADINGS) as Role[];

/** The role of each cell of a row, if that row is the header. */
export function rolesByHeading(row: readonly string[]): (Role | undefined)[] {
    const roles = row.map(cell => {
        const words = cell.length > 60 ? "" : foldWords(cell).join(" ");
        return ROLES.find(role => HEADINGS[role].test(words));
    });
    // beside a first name alone, "Name" is the last name
    return roles.includes("first") && !roles.includes("last")
        ? roles.map(role => (role === "name" ? "last" : role))
        : roles;
}

/** The heading of a column of groups that submit together. */
export const GROUP =
    /^((project|assignment) ?)?(group|team)(s| ?(name|id|number|no|nr))?$|^(projekt)?gruppen?$|^(groupes?|equipe|grupos?|equipo)( d[eou] (projet|proyecto|projeto))?$|^(grupp[oi]|(project)?groep(en)?)$/;

/** The heading of a column of sections. */
export const SECTION = /^((course |lab )?sections?( name)?|abschnitt|sektion|seccion|secao|sezione|sectie|turma)$/;

/** For a list without a known header: by what most cells of each column look like. */
export function rolesByContent(rows: readonly (readonly string[])[]): (Role | undefined)[] {
    const width = rows.reduce((most, row) => Math.max(most, row.length), 0);
    const roles = Array.from({ length: width }, (_, column): Role | undefined => {
        const cells = rows.map(row => row[column]?.trim() ?? "").filter(cell => cell !== "");
        const most = (test: (cell: string) => boolean) => cells.filter(test).length > cells.length / 2;
        if (most(isEmail)) return "email";
        // a group or a section repeats
        if (new Set(cells).size <= cells.length / 2) return undefined;
        if (most(cell => /^[\w.-]{3,}$/.test(cell) && /\d/.test(cell))) return "id";
        return most(cell => /\p{L}/u.test(cell) && !/\d/.test(cell)) ? "name" : undefined;
    });
    const [one, other] = roles.flatMap((role, column) => (role === "name" ? [column] : []));
    const isWhole = (column: number) => rows.filter(row => /\S\s+\S/.test(row[column] ?? "")).length > rows.length / 2;
    const split = one !== undefined && other === one + 1 && !isWhole(one);
    return roles.map((role, column) => {
        if (role !== "name") return role;
        if (column === one) return split ? "first" : "name";
        return split && column === other ? "last" : undefined;
    });
}
