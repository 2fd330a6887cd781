/** The bare base lacks the JDK's layer. In one command with the image above it, its pull would come close to the time limit. */

export const JDK_IMAGE = "openjdk:21";

/** On the disk, a pull's temporary file would stay in every checkpoint. */
const pull = (image: string): string => `mount -t tmpfs tmpfs /var/lib/docker/tmp
    trap 'umount /var/lib/docker/tmp' EXIT
    docker pull -q ${image}`;

/** The phase "jdk". */
export const pullJdk = pull(JDK_IMAGE);

/** The start of the phase after it. Students find only `image` in the engine. */
export const pullOnJdk = (image: string): string => `${pull(image)}
    docker rmi -f ${JDK_IMAGE}`;
