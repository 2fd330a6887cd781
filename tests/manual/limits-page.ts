/** docs/reference/limits.md, from the constants that the code enforces. */
import { EXAM_LIMITS } from "../../src/classroom/api/exams/model";
import { LIMITS as CLASS } from "../../src/classroom/api/limits";
import { BACKUP_LIMIT } from "../../src/classroom/backup/backup-file";
import { HAND_IN_LIMIT, HAND_IN_UNPACKED_LIMIT, RECORDING_LIMIT } from "../../src/classroom/hand-in/hand-in";
import { TEXT_LIMIT } from "../../src/classroom/hand-in/recorder/append";
import { RELAY_LIMITS as RELAY } from "../../src/hosting/relay/limits";
import { EVENT_LIMIT } from "../../src/classroom/hand-in/recording";
import { LIVE_LIMITS as LIVE } from "../../src/classroom/api/live/protocol";
import { STUDENT_SOURCE_LIMIT } from "../../src/classroom/server/data/pass-sources";
import { STAFF_REQUESTS } from "../../src/classroom/server/operations/staff-load";
import { inUnits, LIMITS as COURSE } from "../../src/course/format/read/limits";
import { ATTEMPTS_PER_CARD, HISTORY_LIMIT } from "../../src/course/practice/history";
import { DOWNLOAD_LIMITS } from "../../src/course/workspace/transfer/write-zip";
import { TRASH_LIMITS } from "../../src/course/workspace/trash/trash";
import { COUNT_LIMIT, FILE_LIMIT, TOTAL_LIMIT } from "../../src/course/workspace/workspace";
import { CPU, RECORDS, REQUESTS, SESSION } from "../../src/hosting/sandboxes/internet/limits";
import { FROZEN_LIMITS } from "../../src/sandbox/internet/frozen/lock";
import { table } from "./markdown";

type Row = [what: string, limit: string | number, beyond?: string];

const binary = (bytes: number): string => (bytes < 1 << 20 ? `${bytes / 1024} KiB` : `${bytes / (1 << 20)} MiB`);

const DROPPED = "The oldest is dropped.";
const NO_COPY = "The page names what it cannot copy, and asks first.";
const IN_VM = "The file exists only in the VM.";
const INCOMPLETE = "It is cut and marked incomplete.";
const WAITS = "The sandbox waits.";
const CUT = "The sandbox's internet is disconnected for a while.";

const sections: Record<string, Row[]> = {
    Courses: [
        ["`lesson.md`, `solve.sh` and each YAML file of the format", inUnits(COURSE.parsedFile)],
        ["A picture, a handout, or a file in `start/`, `solution/` or `prepare/`", inUnits(COURSE.file)],
        ["All of these together", inUnits(COURSE.course)],
        ["Files", COURSE.files],
        ["Depth of folders", COURSE.folderDepth],
        ["Depth of a YAML file", COURSE.yamlDepth],
        ["Aliases in a YAML file", COURSE.yamlAliases],
        ["Keys and values in a YAML file, with aliases expanded", COURSE.yamlValues],
        ["Characters in those keys and values", COURSE.yamlText],
        ["Characters that `vars` add to a lesson", COURSE.substituted],
        ["Terms of a glossary", COURSE.terms],
        ["Characters of a term", COURSE.term],
        ["Characters of its definition", COURSE.definition],
        ["Commands of a cheat sheet", COURSE.cheatSheet],
        ["Characters of a Mermaid block", COURSE.mermaid],
        ["An SVG diagram", inUnits(COURSE.diagram), "`lint` notes it."],
        ["Frozen projects", inUnits(FROZEN_LIMITS.bytes)],
        ["Files of frozen projects", FROZEN_LIMITS.parts],
    ],
    "Students' files": [
        ["A saved file of the workspace", binary(FILE_LIMIT), IN_VM],
        ["A lesson's saved workspace", binary(TOTAL_LIMIT), IN_VM],
        ["Saved files in a lesson", COUNT_LIMIT, IN_VM],
        ["Items in a lesson's trash", TRASH_LIMITS.items, DROPPED],
        ["A lesson's trash", binary(TRASH_LIMITS.bytes), DROPPED],
        ["An item in the trash", binary(TRASH_LIMITS.itemBytes), NO_COPY],
        ["Links, and files that only the VM has, in an item", TRASH_LIMITS.fromGuest, NO_COPY],
        ["A download of the workspace", binary(DOWNLOAD_LIMITS.bytes)],
        ["Files and folders in that download", DOWNLOAD_LIMITS.entries],
        ["A backup, uncompressed", inUnits(BACKUP_LIMIT)],
        ["Practice attempts at one question or drill", ATTEMPTS_PER_CARD, `${DROPPED} The schedule does not use it.`],
        ["Attempts in a practice history", HISTORY_LIMIT, "A new one is not saved, and the page says so."],
        ["A hand-in", binary(HAND_IN_LIMIT)],
        ["A hand-in, uncompressed", binary(HAND_IN_UNPACKED_LIMIT)],
        ["Events in a challenge's recording", EVENT_LIMIT, INCOMPLETE],
        ["Characters in a recording", TEXT_LIMIT, INCOMPLETE],
        ["Recordings of a lesson", RECORDING_LIMIT, DROPPED],
    ],
    "Class server": [
        ["Classes", CLASS.classes],
        ["Students in a class", CLASS.students],
        ["Instructors and assistants in a class", CLASS.staff],
        ["Requests of one of them at once, with at most one large course", STAFF_REQUESTS, "Status 429"],
        ["A push to a project's repository", binary(CLASS.pushBytes)],
        ["A repository on the server's disk, which has each push twice", binary(CLASS.repositoryBytes)],
        ["Pushes to a repository", CLASS.pushes],
        ["Branches and tags of a repository", CLASS.refs],
        ["The request of a fetch", binary(CLASS.fetchBytes), "Status 413"],
        ["Seconds for git to pack a push", CLASS.packingSeconds, "Its time is when its upload begins."],
        ["Seconds for an upload or a download by git", CLASS.transferSeconds],
        ["Pushes being stored at once", CLASS.concurrentPushes, "They wait their turn, and keep their time."],
        ["All waiting pushes, on disk", binary(CLASS.queuedPushBytes)],
        ["Seconds that a push waits", CLASS.queueSeconds],
        ["Reusable comments for an item", CLASS.comments],
        ["Other comments in a mark", CLASS.commentsPerMark],
        ["Open boards", CLASS.feeds, "The oldest is disconnected."],
        ["Courses published from a class's board", CLASS.courses],
        ["Such courses of all classes, unpacked", inUnits(CLASS.allCourseBytes)],
        ["A request to join", binary(CLASS.joinBytes), "Status 413"],
        ["A request that saves work", binary(CLASS.saveBytes), "Status 413"],
        ["A request that publishes a course", binary(CLASS.courseBytes), "Status 413"],
        ["Any other request", binary(CLASS.requestBytes), "Status 413"],
        ["Seconds for a request's body", CLASS.bodySeconds, "Status 408"],
        ["Large uploads in progress", binary(CLASS.bufferedBytes), "Status 503; results still get through."],
        ["Codes checked in a second", CLASS.codesPerSecond, "They wait their turn."],
    ],
    "Each student in a class": [
        ["Signed-in browsers", CLASS.devices, "The oldest is signed out."],
        [
            `Requests in a second; each ${binary(CLASS.bytesPerRequest)} counts as one more`,
            CLASS.requestsPerSecond,
            "Status 429",
        ],
        ["Requests in a burst", CLASS.requestBurst, "Status 429"],
        ["Requests at once", CLASS.concurrentRequests, "Status 429"],
        ["Lessons with saved work", CLASS.lessons],
        ["Files", CLASS.files],
        ["All files together", binary(CLASS.fileBytes)],
        ["A lesson's progress", binary(CLASS.progressBytes)],
        ["All progress", binary(CLASS.allProgressBytes)],
        ["Entries in a lesson's transcript", CLASS.transcriptEntries, DROPPED],
        ["A lesson's transcript", binary(CLASS.transcriptBytes), "The oldest entries are dropped."],
        ["All transcripts", binary(CLASS.allTranscriptBytes), "The oldest entries are dropped."],
        ["A recording", binary(CLASS.saveBytes), INCOMPLETE],
        ["All recordings", binary(CLASS.recordingBytes)],
        ["Passes, counting each one in a recording", STUDENT_SOURCE_LIMIT],
        ["Unresolved reports", CLASS.reports],
        ["Attempts in the practice history", HISTORY_LIMIT, DROPPED],
        ["Attempts in one request", CLASS.attemptsPerRequest, "The page sends several requests."],
    ],
    "Messages and shared terminals": [
        ["Characters in a message or an announcement", CLASS.message],
        ["Messages in a student's conversation", CLASS.messages, DROPPED],
        ["A student's messages that no member of staff has read", CLASS.unreadMessages],
        ["Announcements in a class", CLASS.announcements],
        [
            "Characters of a terminal's output in a second",
            LIVE.screenText,
            "Viewers get a snapshot each second instead.",
        ],
        ["Characters of the open file", LIVE.fileText, "The rest is not shown."],
        ["Characters that staff paste at once", LIVE.keys],
        [
            "Unsent output for one connection",
            binary(LIVE.backlogBytes),
            "It skips output, and gets the current screen later.",
        ],
        ["Data from one connection in a second", binary(LIVE.bytesPerSecond), "The server reads no faster."],
        ["WebSocket messages from one connection in a second", LIVE.messagesPerSecond, "The server reads no faster."],
        ["A WebSocket message", binary(LIVE.messageBytes), "The connection is closed."],
        ["Seconds of silence on a connection", LIVE.silentSeconds, "The connection is closed."],
        ["A student's connected pages", LIVE.pages, "Further ones cannot be watched, and get messages within 10 s."],
    ],
    Exams: [
        ["Challenges", EXAM_LIMITS.lessons],
        ["Their text, pictures, handouts and start files", binary(EXAM_LIMITS.bytes)],
        ["The duration, and a student's extra time", `${EXAM_LIMITS.minutes / (24 * 60)} days each`],
        ["Minutes of an outage", EXAM_LIMITS.outageMinutes, "It is not added to students' time."],
    ],
    "A sandbox's requests": [
        ["Seconds of the gateway's CPU time in a burst", CPU.burst / 1000, WAITS],
        ["Share of a core after that", CPU.share, WAITS],
        ["Requests in a second at that share", (1000 * CPU.share) / CPU.request, WAITS],
        ["Megabytes of uploads in a second at that share", (1000 * CPU.share) / CPU.megabyte, WAITS],
        ["Logins in a second at that share", (1000 * CPU.share) / CPU.password, WAITS],
        ["Requests in progress", REQUESTS.active, WAITS],
        ["Characters in a URL", REQUESTS.url, "Status 414"],
        ["Headers", binary(REQUESTS.headers), "Status 431"],
        ["A pushed manifest", binary(REQUESTS.manifest)],
        ["Pushed layers, manifests, tags and accounts", RECORDS.rows],
        ["The list of those", binary(RECORDS.bytes)],
        ["Unread input", binary(SESSION.unread), CUT],
        ["Cancelled requests that still wait", REQUESTS.waiting, CUT],
    ],
    "The relay": [
        ["Open connections and look-ups of a student, a sandbox, a command or else an IP address", RELAY.connections],
        ["New ones in a second", RELAY.attempts, WAITS],
        ["Their megabytes in a second", RELAY.bytes / 1e6, WAITS],
        ["Open connections of all together", RELAY.allConnections],
        ["Connected pages", RELAY.sockets],
        ["Seconds to connect", RELAY.connectTimeout / 1000],
        ["Minutes without a byte", RELAY.idleTimeout / 60_000, "The connection is reset."],
    ],
};

export const limitsPage = (): string =>
    [
        "# Limits",
        "What exceeds a limit is refused, unless the last column says otherwise. Further limits are listed with their topics: [grading](hand-ins.md#limits), [LTI](lti.md#limits), [sandboxes](sandboxes.md#limits), [the preview](preview.md#limits) and [added projects](projects.md#limits).",
        ...Object.entries(sections).flatMap(([title, rows]) => [
            `## ${title}`,
            table(
                ["What", "At most", "Beyond that"],
                rows.map(([what, limit, beyond = ""]) => [what, limit, beyond]),
            ),
        ]),
    ].join("\n\n");
