repair:
  goal: the guest book's entries survive update.sh
  expect:
    - script:
        name: an entry that survives an update
        timeout: 180
        reads: false
        texts: { original: guestbook }
        run: |
          fail() { echo "$1"; exit 1; }
          book() { docker exec guestbook /app/guestbook "$@" 2>&1; }
          update() {
            log=$(sh update.sh 2>&1 </dev/null)
            [ "$(docker inspect -f '{{.State.Running}}' guestbook 2>/dev/null)" = true ] && return
            echo "$log"
            fail "$1"
          }
          # The running container may be from before the student's last edit.
          update "After update.sh, no container called guestbook is running."
          [ "$(docker exec guestbook cat /app/guestbook 2>/dev/null)" = "$(printf %s "$original")" ] ||
            fail "The program /app/guestbook in the container is missing or has been changed."
          entry="Check $(cut -c 1-8 /proc/sys/kernel/random/uuid)"
          said=$(book add "$entry") || { echo "$said"; fail "The guest book can't store an entry."; }
          trap 'book remove "$entry" >/dev/null' EXIT
          docker rm -f guestbook >/dev/null
          update "After docker rm -f and update.sh, no container called guestbook is running."
          book list | grep -qxF "$entry" || fail "The check added an entry, removed the container and ran update.sh. The entry is gone."
  wrong:
    - name: the entries copied from the old container to the new one
      run:
        - cp update.sh /tmp/update.sh
        - sed -i '2a rm -rf /tmp/book; docker cp guestbook:/var/local/guestbook /tmp/book' update.sh
        - echo 'docker cp /tmp/book/. guestbook:/var/local/guestbook' >> update.sh
      code: script.failed
      undo: ["cp /tmp/update.sh update.sh"]
  accepts:
    - name: a bind mount, and the program pointed at it
      run:
        - sed -i 's|--name guestbook|& -v ./book:/book -e GUESTBOOK_DIR=/book|' update.sh
  hints:
    - Find the file that holds the entries. Then follow what happens to it in each line of the script.
    - Compare the program's path with `docker inspect -f '{{json .Mounts}}' guestbook`, before and after an update.
    - >-
      {{cause-hint}}
