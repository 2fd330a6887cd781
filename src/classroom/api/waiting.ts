/** Why a student cannot work on a project yet, for its page and for git. */
import { msg, type Message } from "../../shared/i18n/message";
import type { Waiting } from "./model";

export const WAITING: Record<Waiting, { message: Message; advice: Message }> = {
    teams: {
        message: msg("Your instructor has not confirmed the teams yet."),
        advice: msg("Ask them to do so. You can hand in your work after that."),
    },
    confirmation: {
        message: msg("Nobody has confirmed yet that you belong to your team."),
        advice: msg("Ask your instructor, or a teammate who can confirm you on the project's page."),
    },
};
