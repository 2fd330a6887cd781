import { served } from "./describe-pack";

const [BEGIN_REQUEST, PARAMS, STDIN] = [1, 4, 5];

const record = (type: number, body: Buffer) => Buffer.concat([Buffer.of(1, type, 0, 1, 0, body.length, 0, 0), body]);

/** As `served`, with a GET of a script in /var/www/html from port 9000. Prints the records of the response. */
export function servedByFastCgi(run: string, script: string): string {
    const params = { REQUEST_METHOD: "GET", SCRIPT_FILENAME: `/var/www/html${script}`, HTTP_HOST: "localhost" };
    const pairs = Object.entries(params).map(([name, value]) =>
        Buffer.concat([Buffer.of(name.length, value.length), Buffer.from(name + value)]),
    );
    const request = Buffer.concat([
        record(BEGIN_REQUEST, Buffer.of(0, 1, 0, 0, 0, 0, 0, 0)),
        record(PARAMS, Buffer.concat(pairs)),
        record(PARAMS, Buffer.of()),
        record(STDIN, Buffer.of()),
    ]);
    const ask = `(exec 3<>/dev/tcp/127.0.0.1/9000 && echo ${request.toString("base64")} | base64 -d >&3 && tr -d '\\0' <&3 | grep -a .)`;
    return served(`-p 9000:9000 ${run}`, ask);
}
