/**
 * What images promise once they run, as lines of shell that end with 0 when the promise is kept. docs/reference/images.md says the same for people,
 * and what cannot be promised.
 */
export interface ImagePromises {
    ref: string;
    /** Lines of sh, all in one container, which they have instead of its entrypoint and as the image's own user. */
    inside?: Readonly<Record<string, string>>;
    /** Lines of bash beside the engine, one after the other: a later line finds the containers and files of the earlier ones. */
    outside?: Readonly<Record<string, string>>;
}

/** Each of the programs is in PATH. `names` are separated by spaces. */
export const has = (names: string): string =>
    `for program in ${names}; do command -v $program >/dev/null || { echo "no $program"; exit 1; }; done`;

/** The log of container `name` has this, taken literally. */
export const logs = (name: string, words: string): string => `docker logs ${name} 2>&1 | grep -qF -- ${quoted(words)}`;

/** Waits for `line` to end with 0, as long as container `name` runs. */
export const once = (name: string, line: string): string =>
    `until ${line}; do docker ps -q --filter name=^${name}$ | grep -q . || { docker logs ${name}; exit 1; }; sleep 0.3; done`;

/** PHP, which no grep -q may end before it has said all, has these extensions. */
export const phpHas = (names: string): string =>
    `php -m >/tmp/m && for name in ${names}; do grep -qx $name /tmp/m || { echo no $name; exit 1; }; done`;

export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Of each image whose official counterpart has Debian's adduser. The options are those that `docker init` writes. */
export const debiansAdduser: Readonly<Record<string, string>> = {
    "adduser and addgroup take Debian's options":
        "adduser --disabled-password --gecos '' --home /nonexistent --shell /sbin/nologin --no-create-home --uid 10001 appuser && addgroup --system crew && adduser appuser crew && id appuser | grep '^uid=10001.*(crew)'",
};

/** Of each image whose official counterpart has procps. */
export const procps: Readonly<Record<string, string>> = {
    "ps and its siblings work": "ps aux | grep 'ps aux' && pgrep -x sh && top -bn1 && free",
};

/** Of each image with the layer of alpine-like. */
export const alpineCommands: Readonly<Record<string, string>> = {
    "programs that the smallest Debian lacks": has(
        "apk ash vi wget nc ping ps top free less ip ifconfig netstat nslookup unzip bzip2 xxd killall",
    ),
    "tree and pkill explain themselves": "tree 2>&1 | grep 'apk add tree' && pkill 2>&1 | grep 'apk add procps'",
    "the shell is BusyBox's, and runs Debian's programs before applets":
        "[ $(readlink -f /bin/sh) = /usr/bin/busybox ] && sh -c 'sed --version' | grep -F '(GNU sed)'",
    "adduser and addgroup take BusyBox's options":
        "addgroup -S app && adduser -S app -G app && adduser -D -u 1234 me && [ $(id -gn app) = app ] && [ $(id -u me) = 1234 ] && [ -d /home/me ]",
    "the shell knows what Alpine's scripts use":
        "sh -c '[ a == a ] && [[ a = a ]] && echo true >/tmp/s && source /tmp/s'",
    "crond reads /etc/crontabs": "crontab -l | grep /etc/periodic/15min && [ -d /etc/periodic/daily ]",
    "apk has nothing to fetch for what is there": "apk add --no-cache bash coreutils tzdata | grep -q '^OK: '",
};
