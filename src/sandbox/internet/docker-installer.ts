/** `curl -fsSL https://get.docker.com | sh`: the first line of many courses, which here has nothing to do. */

export const installerHost = "get.docker.com";

export const installerScript = `#!/bin/sh
# answered by Drydock: this sandbox is not connected to the internet
if command -v docker >/dev/null; then
    echo "Docker is installed already and its engine is running: $(docker --version). Go on with your next command."
else
    echo "Docker is installed already, on the machine that runs this container; use it in the terminal."
fi
exit 0`;
