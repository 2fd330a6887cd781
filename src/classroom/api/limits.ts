/** The limits of a class server. The server enforces them, and the pages stay within them. */

export const LIMITS = {
    students: 1_000,
    /** Browsers signed in as one student. A further one signs out the one that signed in first. */
    devices: 10,
    /** Lessons with saved work, per student. */
    lessons: 300,

    /** On one server. */
    classes: 100,
    /** Instructors and assistants of a class. */
    staff: 200,
    /** Per member of staff. A further link revokes the oldest. */
    staffLinks: 20,
    sectionsPerAssistant: 100,

    /** Characters. */
    name: 100,
    /** Characters in a raised hand's message, a report or an override's note. */
    note: 1_000,
    /** Characters in a message or an announcement. */
    message: 4_000,
    /** In a student's conversation with the staff. The oldest is dropped. */
    messages: 200,
    /** A student's messages that no member of staff has read. */
    unreadMessages: 20,
    /** Of a class. */
    announcements: 200,

    /** Body of a `save`, `recording` or `practice` request, in bytes: the largest workspace file in base64, and more. */
    saveBytes: 2 << 20,
    /** Body of a `board/publish-course` request, in bytes: the largest .drydock file in base64. */
    courseBytes: 26 << 20,
    /** Courses that are published from one class's board. */
    courses: 20,
    /** The files of those of all classes, which the server holds in memory, in bytes. */
    allCourseBytes: 200e6,
    /** Body of a request that needs no sign-in, in bytes. */
    joinBytes: 2 << 10,
    /** Body of any other request, in bytes. */
    requestBytes: 64 << 10,
    /** All bodies larger than `requestBytes` that are being received or saved, in bytes. */
    bufferedBytes: 48 << 20,
    /** A lesson's progress as JSON, in bytes. */
    progressBytes: 128 << 10,
    /** A student's progress in all lessons. */
    allProgressBytes: 4 << 20,
    /** Files in one `save` or `files` request. */
    filesPerRequest: 100,
    /** Transcript entries in one `save` request. */
    entriesPerRequest: 200,
    /** Entries of a practice history in one `practice` request or response. */
    attemptsPerRequest: 500,

    /** A student's files in all lessons. */
    fileBytes: 50 << 20,
    files: 10_000,
    /** Per student and lesson, as in the browser. The oldest entries are dropped. */
    transcriptEntries: 2_000,
    /** Per student and lesson, as JSON. */
    transcriptBytes: 1 << 20,
    /** A student's transcripts in all lessons. */
    allTranscriptBytes: 20 << 20,
    /** Characters of any one text in a transcript entry; the rest is cut off. */
    transcriptText: 4_000,
    /** A student's recordings of challenges. */
    recordingBytes: 20 << 20,
    /** One push to a repository, in bytes. */
    pushBytes: 20 << 20,
    /** A repository on the server's disk, in bytes. Each push is there twice: in the database and in git's cache. */
    repositoryBytes: 100 << 20,
    /** To one repository. */
    pushes: 2_000,
    /** Branches and tags of a repository. */
    refs: 500,
    /** The request of a fetch, unpacked, in bytes: about 20,000 commits that git has or wants. */
    fetchBytes: 1 << 20,
    /** A push keeps the time of git's first request if its upload begins within this time of the response. */
    packingSeconds: 60,
    /** For the body of git's request, and for the response to a fetch. */
    transferSeconds: 300,
    /** Pushes that a server stores at once. Further ones wait their turn, on disk. */
    concurrentPushes: 4,
    /** All pushes that are arriving or waiting, in bytes. */
    queuedPushBytes: 2 ** 31,
    /** A push that has waited longer for its turn is refused. */
    queueSeconds: 600,
    /** Reusable ones, for one item. */
    comments: 100,
    commentsPerMark: 50,
    /** In a budget of late days, or a period for regrade requests. */
    days: 365,
    /** Unresolved reports per student. */
    reports: 20,

    /** Per student: a sustained rate, and a burst that lets a page catch up. */
    requestsPerSecond: 10,
    requestBurst: 200,
    /** A large body counts as one more request for each this many bytes. */
    bytesPerRequest: 128 << 10,
    /** Requests of one student in flight at once. */
    concurrentRequests: 6,
    /** Join codes and personal codes checked per second, over all clients. Further ones wait their turn. */
    codesPerSecond: 500,
    /** A request's body must arrive within this time. */
    bodySeconds: 30,
    /** Open board feeds. A further one closes the oldest. */
    feeds: 64,
} as const;

/** How often a joined page sends `presence`, besides whenever its step changes. */
export const PRESENCE_SECONDS = 10;

/** Browsers run a hidden tab's timers once a minute, so a student counts as offline only after longer than that. */
export const OFFLINE_SECONDS = 90;

/** The feed sends `alive` this often. After three missed ones, the board should reconnect. */
export const ALIVE_SECONDS = 5;

/** Pressed Checks that failed, from which a step that has not passed counts as stuck. */
export const STUCK_AFTER = 3;
