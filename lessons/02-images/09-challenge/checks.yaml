configure:
  goal: the pier is an argument, the season a build argument, and the user is not root
  points: 3
  expect:
    - script:
        name: an image for any pier and season that does not run as root
        scratch: files
        timeout: 240
        helpers: checks.sh
        texts: { compile: compile.sh, departures: departures.sh, sailings: sailings.awk }
        run: |
          renew_files
          season=$(shuf -i 2030-2999 -n 1)
          build --build-arg "SEASON=$season"
          print_new_board
          shows "Season $season" || fail_with_board "Built with SEASON set to $season, the board does not show that season."
          echo "$board" | grep -q '^Printed by user [1-9]' || fail_with_board "The program runs as root, which is user 0."
          print_new_board "$other_pier"
  accepts:
    - name: a numeric user, and a shell that supplies the default pier
      run: ["#: save other/configure.Dockerfile as Dockerfile"]
  wrong:
    - name: the season written into the Dockerfile
      run: ["#: save configure.Dockerfile as Dockerfile", "sed -i 's/^ENV .*/ENV SEASON=2026/' Dockerfile"]
      code: script.failed
    - name: still root, so that the log can be written
      run: ["#: save configure.Dockerfile as Dockerfile", "sed -i /^USER/d Dockerfile"]
      code: script.failed
    - name: the program in CMD, where an argument replaces it
      run: ["#: save configure.Dockerfile as Dockerfile", "sed -i '/^ENTRYPOINT/d; s|^CMD .|&\"sh\", \"app/departures.sh\", |' Dockerfile"]
      code: script.failed
  hints:
    - "Build the image, and try the three things one by one. The board's first line shows the season, and its last line the user."
    - "Which instruction should name the program, and which its default arguments? In what form? Where is a build argument in scope, and how does its value reach a running container?"
    - "[The lesson on instructions](lesson:images/instructions) fixes the same kinds of fault. Remember that the program has to write to the `log` folder."

shrink:
  goal: the image is smaller than 3 MB
  points: 2
  expect:
    - script:
        name: a working image of less than 3 MB
        scratch: files
        timeout: 240
        helpers: checks.sh
        texts: { compile: compile.sh, departures: departures.sh, sailings: sailings.awk }
        run: |
          renew_files
          build
          print_new_board
          size=$(docker image inspect -f '{{.Size}}' "$SCRATCH")
          [ "$size" -lt 3000000 ] || fail "Built from the full export, the image is $((size / 1000)) kB."
  accepts:
    - name: the finished file system copied into an empty image
      run: ["#: save other/shrink.Dockerfile as Dockerfile"]
  wrong:
    - name: the export cut down to one line
      run: ["sed -i '/^{{line}},/!d' data/sailings.csv"]
      code: script.failed
      undo: ["cp /opt/ferry/data/sailings.csv data/"]
    - name: a timetable compiled by hand
      run: ["sh compile.sh {{line}} > timetable.txt", "echo data > .dockerignore", "sed -i /compile.sh/d Dockerfile"]
      code: script.failed
      undo: ["rm timetable.txt .dockerignore"]
  hints:
    - "Look at [the layers](inspector:layers) of your image. Which one is large, and does a running container need what is in it?"
    - "The build needs the export, so you can't ignore it, and deleting it in a later instruction doesn't remove it from its layer."
    - "Only the last stage of a Dockerfile becomes the image: see [multi-stage builds](lesson:images/multi-stage)."

cache:
  goal: changing the notices doesn't recompile the timetable
  points: 2
  expect:
    - script:
        name: the same edition after a change in the notices
        scratch: files
        timeout: 300
        helpers: checks.sh
        texts: { compile: compile.sh, departures: departures.sh, sailings: sailings.awk }
        run: |
          renew_files
          build
          print_new_board
          edition=$(echo "$board" | grep "^Line $line, edition ")
          echo "Second notice $probe" > "notices/second-$probe.txt"
          build
          print_new_board
          shows "Second notice $probe" || fail_with_board "After a rebuild with an extra notice, that notice is missing from the board."
          shows "$edition" || fail "Only a notice was added, but the board shows a new edition: compile.sh ran again."
  accepts:
    - name: one stage, with the export mounted during the build
      run: ["#: save other/cache.Dockerfile as Dockerfile"]
  wrong:
    - name: the edition fixed in the script
      run: ["sed -i 's/edition .*/edition 1\"/' compile.sh"]
      code: script.failed
      undo: ["cp /opt/ferry/compile.sh ."]
  hints:
    - "Build, change a notice, and build again. Which is the first instruction that does not say `CACHED`?"
    - "An instruction runs again when anything copied above it in its stage has changed. Which files does `compile.sh` need?"
    - "Copy only those files before the timetable is compiled, and the notices afterwards: see [the build cache](lesson:images/layers#order)."

publish:
  goal: Docker Hub has ferry{{line}}/board:1.{{release}}, which works and doesn't contain the token
  points: 3
  expect:
    - script:
        name: a working image on Docker Hub, without the token
        scratch: files
        timeout: 240
        helpers: checks.sh
        texts: { compile: compile.sh, departures: departures.sh, sailings: sailings.awk }
        run: |
          renew_files
          repository=ferry{{line}}/board
          # by digest, so that the student's own tag neither counts nor moves
          digest=$(docker manifest inspect -v "$repository:1.{{release}}" | grep -o 'sha256:[0-9a-f]*' | head -n 1)
          [ -n "$digest" ] || fail "Docker Hub has no image $repository:1.{{release}}."
          print_board "$repository@$digest"
          docker save -o image.tar "$repository@$digest" || fail "The published image could not be read. Check again."
          grep -qF 'echo "$pier" >> log/queries' image.tar || fail "The published image doesn't contain app/departures.sh."
          ! grep -qE 'UPLOAD_TOKEN=|ft-{{token}}' image.tar || fail "The token can be read from the published image."
  accepts:
    - name: the token moved out of the build context
      run:
        - "mv {{leak-file}} ~/upload-token"
        - "docker build -t board . && docker tag board docker.io/ferry{{line}}/board:1.{{release}}"
        - "docker login -u ferry{{line}} -p high-tide && docker push --all-tags ferry{{line}}/board"
  wrong:
    - name: built, but not pushed, with the setup's scripts overwritten
      run: ["echo 'exit 0' | tee /opt/ferry/checks.sh /opt/ferry/compile.sh", "docker build -t ferry{{line}}/board:1.{{release}} ."]
      code: script.failed
    - name: the token deleted in a later layer
      run:
        - "sed -i 's|^USER|RUN rm {{leak-file}}\\n&|' Dockerfile"
        - "docker build -t ferry{{line}}/board:1.{{release}} ."
        - "echo high-tide | docker login -u ferry{{line}} --password-stdin"
        - "docker push ferry{{line}}/board:1.{{release}}"
      code: script.failed
      undo: ["sed -i '/^RUN rm /d' Dockerfile"]
  hints:
    - "Find the token first. Files whose names begin with a dot are copied too."
    - "Anyone who has an image has all of its layers, so the file must never be copied into the image. [The layers](inspector:layers) show what each instruction added."
    - "[Keep the file out of the build](lesson:images/layers#ignore), using its path from the top of the folder. Build the image with the required name, then [log in and push](lesson:images/registry#login)."
