repair:
  goal: the image prints the release that it was built for, unless a container overrides it
  expect:
    - script:
        name: an image that prints the release given to the build
        scratch: files
        timeout: 240
        texts: { original: banner }
        run: |
          fail() { echo "$1"; exit 1; }
          # Takes the release to expect, how it was given, and options of docker run.
          prints() {
            wanted=$1 how=$2
            shift 2
            said=$(docker run --rm --name "$SCRATCH" "$@" "$SCRATCH" 2>&1) || { echo "$said"; fail "With \`$how\`, the container fails."; }
            echo "$said" | grep -qF "$probe" || { echo "$said"; fail "The container doesn't run the program banner."; }
            echo "$said" | grep -qxF "Release $wanted" || { echo "$said" | grep -vF "$probe"; fail "With \`$how\`, the image doesn't print that release."; }
          }
          [ "$(cat banner 2>/dev/null)" = "$(printf %s "$original")" ] || fail "The file banner is missing or has been changed."
          # The mark shows that the output comes from this program.
          probe=$(cut -c 1-8 /proc/sys/kernel/random/uuid)
          printf '\necho %s\n' "$probe" >> banner
          release=7.$(shuf -i 100-999 -n 1)
          log=$(docker build -q --build-arg "RELEASE=$release" -t "$SCRATCH" . 2>&1) || { echo "$log"; fail "The image doesn't build."; }
          prints "$release" "docker build --build-arg RELEASE=$release"
          prints "preview-$release" "docker run -e RELEASE=preview-$release" -e "RELEASE=preview-$release"
  wrong:
    - name: the release written into the Dockerfile
      run: ["cp Dockerfile /tmp/Dockerfile", "echo 'ENV RELEASE=3.{{release}}' >> Dockerfile"]
      code: script.failed
    - name: the release stored in a file, where -e can't override it
      run:
        - printf 'FROM busybox:1.37\nARG RELEASE\nCOPY banner .\nRUN echo $RELEASE > release\nCMD sh banner $(cat release)\n' > Dockerfile
      code: script.failed
      undo: ["cp /tmp/Dockerfile Dockerfile"]
  hints:
    - The value goes from the command to the build, from the build to the image, and from the image to the program. Find the last place that has it.
    - Look at `docker history banner` and `docker image inspect -f '{{.Config.Env}} {{.Config.Cmd}}' banner`.
    - >-
      {{cause-hint}}
