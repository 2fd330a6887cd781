/** What each code means, for the reference of lessons. The sentence that a student reads is where the check fails. */
import { failer } from "../../outcome";

export const imageFailures = {
    "image.missing": "No image has that name.",
    "image.building": "No image has that name yet, because a build or a pull is still running.",
    "image.build-failed":
        "No image has that name, and the last build failed; the sentence says why, from Docker's own message.",
    "image.removed": "There was an image of that name in this VM, and it has been removed.",
    "image.other-tag": "There is an image of that name, but with other tags.",
    "image.similar-name": "No image has that name, but one has a similar name.",
    "image.still-there": "The image exists, but should be gone.",
    "image.only-untagged": "The name is gone, but the image is still there without one, as after `docker rmi -f`.",
    "image.no-entrypoint": "It has no ENTRYPOINT.",
    "image.wrong-entrypoint": "Its ENTRYPOINT is different.",
    "image.no-command": "It has no CMD.",
    "image.wrong-command": "Its CMD is different.",
    "image.shell-form": "ENTRYPOINT or CMD is in shell form, so a shell starts the program.",
    "image.wrong-workdir": "Its WORKDIR is different.",
    "image.wrong-env": "An ENV variable is missing or different.",
    "image.not-exposed": "A port is not EXPOSEd.",
    "image.wrong-label": "A LABEL is missing or different.",
    "image.wrong-user": "Its USER is different.",
    "image.wrong-architecture": "It was built for a different CPU.",
    "image.too-large": "It is too large.",
    "image.too-many-layers": "It has too many layers.",
    "image.wrong-history": "Its history lacks one of the instructions.",
};

export const fail = failer(imageFailures);
