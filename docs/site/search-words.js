// The words of the manual's search.

/** They shape a question, but say nothing about its subject. */
export const STOP_WORDS = new Set(
    `a about after all also am an and any are as at be been before being but by can could did do does doing don doesn
    for from had has have how i if in into is isn it its just m many may me much must my need no not of on or our
    please possible s should so some t than that the their them then there these they this those to too us ve very
    want was way we were what when where whether which who why will with would you your`.split(/\s+/),
);

/** Everyday words for the same thing; the manual uses one of each group. */
export const SYNONYMS = [
    "instructor teacher professor lecturer tutor",
    "student learner pupil participant",
    "staff assistant ta",
    "mark grade score",
    "lesson tutorial exercise lab",
    "exam test quiz",
    "assignment homework",
    "hand submit submission",
    "deadline due",
    "extension extend extra",
    "cheat forge copy plagiarism",
    "write create author make",
    "edit change modify",
    "delete remove erase",
    "restore recover undo",
    "upgrade update",
    "publish deploy host",
    "sign login log",
    "setting option configure",
    "memory ram",
    "disk storage space",
    "device laptop computer hardware",
    "phone mobile smartphone",
    "macos mac macbook",
    "page website blog",
    "offline wifi internet",
    "https tls ssl certificate",
    "security secure safe",
    "privacy gdpr",
    "performance slow fast speed",
    "fault error problem troubleshoot",
    "limit maximum max",
    "kubernetes k8s",
    "translation language",
    "picture screenshot figure",
].map(group => group.split(" "));
