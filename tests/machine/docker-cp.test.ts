import { expect, test } from "vitest";
import { nativeIfPossible } from "./machine";
import { useGuest } from "./test-guest";

const { sh } = useGuest({ native: nativeIfPossible });

test.each(["/var/run/docker.sock:/var/run/docker.sock", "runs:/var/run", "locks:/var/lock/app"])(
    "`docker cp` works with the mount %s",
    async mount => {
        const copied = await sh(`id=$(docker create -q -v ${mount} python:3.13-slim)
echo hello >/tmp/sent
docker cp /tmp/sent $id:/srv/sent
docker cp $id:/srv/sent - | tar -xO`);
        expect(copied).toBe("hello");
    },
);
