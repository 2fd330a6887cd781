pull:
  goal: pull memcached:1.6, and find out why one layer was there already
  points: 1
  open: layers
  questions:
    exists:
      ask: "Why did one of the layers not have to be downloaded?"
      choices:
        - "It is empty"
        - "It belongs to an image that is here already"
        - "Docker fetches it when a container needs it"
  expect:
    - image: { ref: "memcached:1.6", history: memcached }
    - answer:
        question: exists
        accept: "It belongs to an image that is here already"
        explain: "Compare the last lines of the two histories. What do memcached and debian have in common?"
  why:
    image.missing: "There is no image memcached:1.6 yet. Get it with `docker pull memcached:1.6`."
    image.wrong-history: "Another image has the name memcached:1.6 here. Get the real one: `docker pull memcached:1.6`"
  observe:
    before:
      prints: [busybox, "debian trixie-slim"]
      lacks: memcached
    pull:
      prints: ["Already exists", "Downloaded newer image"]
    # In a terminal, Docker redraws its progress lines; through a pipe they all stay.
    downloaded:
      run: "docker rmi memcached:1.6 && docker pull memcached:1.6 | cat"
      prints: ["Already exists", "Pull complete"]
    history:
      prints: ["<missing>", 'CMD ["memcached"] 0B']
    layers:
      run: "docker history --format '{{.Size}} by {{.CreatedBy}}' memcached:1.6"
      lacks: ["MB by CMD", "MB by ENV", "MB by LABEL"]
      prints: "MB by"
    shared-layer:
      run: "docker inspect -f '{{index .RootFS.Layers 0}}' memcached:1.6 debian:trixie-slim | uniq -c"
      prints: "2 sha256:"
      proves: { exists: "It belongs to an image that is here already" }
  wrong:
    - name: another version
      run: ["docker pull memcached:1.5"]
      code: image.missing
    - name: gives the name to an image that is here
      run: ["docker tag debian:trixie-slim memcached:1.6"]
      code: image.wrong-history
      undo: ["docker rmi memcached:1.6"]
  hints:
    - "One command fetches an image from a registry, another one shows what it was made from."
    - "`docker pull` and `docker history` both take the name with its tag, `memcached:1.6`."
    - |
      ```bash run
      docker pull memcached:1.6
      docker history memcached:1.6
      ```

      For the question: both images begin with the layer of debian.

tag:
  goal: give the image a second name, cache:stable
  points: 1
  needs: [pull]
  questions:
    cost:
      ask: "How much more space does the second name need on the disk?"
      choices:
        - "As much again as the image"
        - "Half of it, because Docker packs the copy"
        - "Practically none"
  expect:
    - image: { ref: "cache:stable", history: memcached }
    - answer:
        question: cost
        accept: "Practically none"
        explain: "Compare the ids of memcached:1.6 and cache:stable in `docker images`. How many images are that?"
  why:
    image.missing: "No image is called cache:stable yet. Give memcached:1.6 that name with `docker tag`."
    image.wrong-history: "cache:stable is not the same image as memcached. In `docker tag` the existing name comes first, and the new one second."
  observe:
    tagged:
      prints: ["cache stable", "memcached 1.6"]
    one-image:
      run: "docker inspect -f '{{.Id}}' memcached:1.6 cache:stable | uniq -c"
      prints: "2 sha256:"
      proves: { cost: "Practically none" }
  accepts:
    - name: by the image's id
      run: ["docker image tag $(docker images -q memcached:1.6) cache:stable", "#: answer cost = Practically none"]
  hints:
    - "`docker tag` takes two names: the one that exists, and the new one."
    - "The existing name is `memcached:1.6`, the new one is `cache:stable`. Then compare the ids in `docker images`."
    - |
      ```bash run
      docker tag memcached:1.6 cache:stable
      ```

      For the question: the ids are equal, so there is only one image.

moved:
  goal: move the tag to busybox, see what breaks, and put it back
  points: 2
  needs: [tag]
  questions:
    same:
      ask: "What should Ines send to Ravi, so that he has the image that she tested, also next year?"
      choices:
        - "The name cache:stable"
        - "The name memcached:latest"
        - "The digest"
        - "The size"
  expect:
    - command:
        ran: "docker run cache:stable ..."
        code: any
        prints: "memcached...not found"
        wanted: "Ravi's error: `memcached -V` in a container from cache:stable, while that tag is on busybox"
    - image: { ref: "cache:stable", history: memcached }
    - answer:
        question: same
        accept: "The digest"
        explain: "Which of these can somebody else give to another image?"
  why:
    command.never-ran: "Move the tag with `docker tag busybox:latest cache:stable`, then start the cache: `docker run --rm cache:stable memcached -V`. It is all right that it fails."
    image.wrong-history: "cache:stable is not the image that Ines tested. Put the tag back: `docker tag memcached:1.6 cache:stable`. If that does not help, memcached:1.6 is on the wrong image too: run `docker pull memcached:1.6`, then `docker tag` again."
  observe:
    broken:
      prints: "memcached...not found"
    digest:
      prints: "memcached 1.6 sha256:"
  wrong:
    - name: the tag not put back
      run: ["docker tag busybox:latest cache:stable", "docker run --rm cache:stable memcached -V"]
      code: image.wrong-history
    - name: the two names swapped, so that both are busybox
      run: ["docker tag cache:stable memcached:1.6", "docker tag memcached:1.6 cache:stable"]
      code: image.wrong-history
      undo: ["docker pull memcached:1.6"]
  hints:
    - "`docker tag` moves a tag away, and it moves it back."
    - "After the error, use `docker tag` once more, as in the step before: first `memcached:1.6`, then `cache:stable`. If both are busybox by now, `docker pull memcached:1.6` brings back the right one."
    - |
      ```bash run
      docker tag busybox:latest cache:stable
      docker run --rm cache:stable memcached -V
      docker tag memcached:1.6 cache:stable
      ```

      For the question: the digest.

refused:
  goal: find out why the image does not go, and remove it
  points: 2
  needs: [moved]
  questions:
    why:
      ask: "Why does Docker refuse to remove cache:stable?"
      choices:
        - "A container uses it"
        - "It has another name"
        - "It came from a registry"
  expect:
    - command: { prints: "conflict: unable to ... container", wanted: "an attempt to remove the image while a container uses it" }
    - image: { ref: "cache:stable", exists: false, history: memcached }
    - image: { ref: "memcached:1.6", exists: false }
    - answer:
        question: why
        accept: "A container uses it"
        explain: "Read the message of docker rmi again: it gives the reason, with an id. What has that id?"
  why:
    command.never-ran: "Start the cache with `docker run -d --name prices cache:stable`, then try to remove its image: `docker rmi cache:stable`. It is all right that it fails. If the image is gone already, pull it and tag it again first."
  observe:
    untagged:
      prints: "Untagged: memcached:1.6"
      lacks: Deleted
    conflict:
      prints: "conflict: ... force... container ... is using"
      proves: { why: "A container uses it" }
    deleted:
      run: "docker events --since 24h --until $(date +%s.%N) --filter type=image --format '{{.Action}}'"
      prints: delete
  wrong:
    - name: forced, which removes only the name
      run:
        - "docker run -d --name prices cache:stable"
        - "docker rmi memcached:1.6"
        - "docker rmi cache:stable"
        - "docker rmi -f cache:stable"
        - "#: answer why = A container uses it"
      code: image.only-untagged
      undo:
        - "docker tag $(docker inspect -f '{{.Image}}' prices) cache:stable"
        - "docker tag cache:stable memcached:1.6"
        - "docker rm -f prices"
  hints:
    - "The message names what is in the way. Remove that first."
    - "The container is called prices. `docker rm -f` kills it and removes it. After that, `docker rmi` works."
    - |
      ```bash run
      docker rm -f prices
      docker rmi cache:stable
      ```

      For the question: the container prices uses it.

shared:
  goal: work out how much space removing an image frees
  points: 1
  needs: [refused]
  questions:
    deleted:
      ask: "Three images are made from the same layer of 80 MB, and each adds 5 MB. You remove one of the three. How many MB become free?"
  expect:
    - answer:
        question: deleted
        number: 5
        units: [MB, megabytes]
        explain: "The two other images still use the large layer. What did only this image have?"
  observe:
    debian:
      prints: "13."
  wrong:
    - name: the whole size
      run: ["#: answer deleted = 85"]
      code: answer.wrong
  hints:
    - "Docker removes only what nobody uses any more."
    - "The layer of 80 MB belongs to the two other images as well."
    - "5"

pin:
  goal: run memcached in a container called prices, by a name that nobody can move
  points: 1
  needs: [shared]
  expect:
    - container: { name: prices, state: running, background: true }
    - script:
        name: memcached, started by a name that cannot move
        reads: true
        run: |
          image=$(docker inspect -f '{{.Config.Image}}' prices 2>/dev/null) || { echo "There is no container called prices yet."; exit 1; }
          case $image in
            *memcached*@sha256:*) ;;
            *@sha256:*) echo "prices was created from $image, which is not memcached. Remove it, and run it again."; exit 1 ;;
            *)
              if echo "$image" | grep -Eqx '(sha256:)?[0-9a-f]{4,64}'; then
                echo "prices was created from an image id. An id cannot move, but a registry does not find an image by it. Remove prices, and run it again."
              else
                echo "prices was created from $image. That is a tag, and a tag can move. Remove prices, and run it again."
              fi
              exit 1 ;;
          esac
          docker top prices 2>/dev/null | grep -q memcached || { echo "memcached is not running in prices. The image starts it by itself if you name no program."; exit 1; }
  why:
    container.missing: "There is no container called prices yet."
    container.gone: "There is no container called prices yet."
  wrong:
    - name: the tag with the version
      run: ["docker run -d --name prices memcached:1.6"]
      code: script.failed
      undo: ["docker rm -f prices"]
    - name: the image's id
      run: ["docker run -d --name prices $(docker images -q memcached:1.6)"]
      code: script.failed
      undo: ["docker rm -f prices"]
  accepts:
    - name: tag and digest together, pulled by docker run
      run:
        - "digest=$(docker pull memcached:1.6 | sed -n 's/^Digest: //p')"
        - "docker rmi memcached:1.6"
        - "docker run -d --name prices docker.io/library/memcached:1.6@$digest"
  hints:
    - "[Tags can move](#moved) shows the kind of name that cannot, and where to look it up."
    - "`docker pull` prints the digest, and so does `docker images --digests`. Join the repository and the digest with `@`, and use that in place of the image's name."
    - |
      `docker inspect` gives the whole name with the digest, and `$(...)` puts it into the command:

      ```bash run
      docker pull memcached:1.6
      docker run -d --name prices $(docker inspect -f '{{index .RepoDigests 0}}' memcached:1.6)
      ```
