import { afterEach, expect, test } from "vitest";
import { ClassClient } from "../../../../src/classroom/api/client";
import { translateError } from "../../../../src/shared/errors";
import { msg } from "../../../../src/shared/i18n/message";
import { ENGLISH, provideCatalog } from "../../../../src/shared/i18n/translate";

const TAKEN = msg("Someone has already joined as {name}.", { name: "Ana" });
const english = { message: "Someone has already joined as Ana.", advice: "Ask." };

async function shown(texts: unknown): Promise<unknown> {
    provideCatalog(() => ({ language: "es", locale: "es", messages: new Map([[TAKEN.id, "{name} ya se ha unido."]]) }));
    const fetch = async (): Promise<Response> =>
        Response.json({ code: "class.name-taken", ...english, texts }, { status: 409 });
    const client = new ClassClient({ site: "http://class.invalid/", classId: "one", fetch });
    return client.call("roster", { joinCode: "" }).catch(translateError);
}

afterEach(() => provideCatalog(() => ENGLISH));

test("a refusal is shown in the student's language", async () => {
    expect(await shown({ message: TAKEN, advice: "Ask." })).toEqual({ ...english, message: "Ana ya se ha unido." });
});

test.each([
    ["absent", undefined],
    ["not an object", 7],
    ["without a value", { message: { id: TAKEN.id }, advice: "Ask." }],
    ["not ICU", { message: { id: "{" }, advice: null }],
    ["about something else", { message: msg("The class server failed."), advice: "Wait." }],
])("a refusal whose texts are %s is shown in English", async (_, texts) => {
    expect(await shown(texts)).toEqual(english);
});
