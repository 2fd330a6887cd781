build:
  goal: build the image tickets, and identify the instructions that work on files
  points: 1
  questions:
    worked:
      ask: "Which of these instructions appear as numbered steps in the build?"
      several: true
      choices:
        - "WORKDIR"
        - "COPY"
        - "RUN"
        - "EXPOSE"
        - "ENTRYPOINT"
        - "CMD"
      review:
        ask: "Which of these Dockerfile instructions can change the image's files, and so appear as numbered steps in the build's output?"
        explain: "WORKDIR creates its folder, COPY adds files and RUN executes a command. EXPOSE, ENTRYPOINT and CMD only set metadata."
  expect:
    - image: { ref: tickets, history: ticket.sh }
    - answer:
        question: worked
        all: ["WORKDIR", "COPY", "RUN"]
        explain: "Look at the lines numbered [1/4] to [4/4] in the build's output. The first is FROM; which are the other three?"
  observe:
    numbered:
      prints: ["[1/4] FROM", "[2/4] WORKDIR", "[3/4] COPY", "[4/4] RUN"]
      proves: { worked: "WORKDIR | COPY | RUN" }
  wrong:
    - name: thinks that CMD runs during the build
      run: ["#: answer worked = COPY | RUN | CMD"]
      code: answer.wrong
  hints:
    - "Ask of each instruction whether it creates or changes a file or folder, or only records something for later."
    - "Build the image, and look for the lines numbered [1/4] to [4/4]. The first is `FROM`."
    - |
      ```bash run
      docker build -t tickets .
      ```

      For the question: `WORKDIR`, `COPY` and `RUN`. The other three only record settings.

swallowed:
  goal: buy a ticket for a child, and find out where the word "child" goes
  points: 1
  needs: [build]
  questions:
    where:
      ask: "What happened to the argument child?"
      choices:
        ignored: "Docker ignores everything after the image's name"
        replaced: "CMD [\"adult\"] replaced it"
        shell: "A shell received it, and didn't pass it on"
        unknown: "ticket.sh doesn't recognize it"
      formerly:
        shell: ["A shell got it, and did not pass it on"]
        unknown: ["ticket.sh does not know it"]
      review:
        ask: "A Dockerfile has `ENTRYPOINT sh ticket.sh`, in the shell form, and `CMD [\"adult\"]`. With `docker run tickets child`, the script gets no argument. What happened to child?"
        explain: "The shell form runs `/bin/sh -c` with a fixed command line, so further arguments go to that shell. The exec form passes them to your program."
  expect:
    - command: { ran: "docker run tickets child" }
    - answer:
        question: where
        accept: shell
        explain: "Look at the first list that `docker inspect` prints. Which program does Docker start, and what exactly is that program told to run?"
  why:
    command.never-ran: "Buy a ticket for a child: `docker run --rm tickets child`"
  observe:
    adult-price:
      prints: "One adult: 9 euros"
    shell:
      prints: '["/bin/sh","-c","sh ticket.sh"] ["adult"]'
      proves: { where: shell }
  wrong:
    - name: blames CMD
      run: ["#: answer where = replaced"]
      code: answer.wrong
  hints:
    - "Docker appends your argument to the stored entrypoint. Is that the same as the line in the Dockerfile?"
    - "The stored list begins with `/bin/sh` and `-c`. Docker added those, because the `ENTRYPOINT` line has no brackets."
    - |
      ```bash run
      docker run --rm tickets child
      ```

      For the question: `/bin/sh -c` receives the argument, and runs `sh ticket.sh` without it.

exec:
  goal: build tickets with ENTRYPOINT in exec form, so that children and adults each pay their own price
  points: 2
  needs: [swallowed]
  expect:
    - file: { path: Dockerfile, instruction: { name: ENTRYPOINT, form: exec } }
    - script:
        name: an image that sells tickets for children and for adults
        scratch: files
        timeout: 90
        run: |
          docker run --rm --name "$SCRATCH-child" tickets child 2>&1 | grep -qF 'One child: 3 euros' ||
            { echo '`docker run --rm tickets child` does not sell a ticket for a child. Have you built the image since you changed the Dockerfile?'; exit 1; }
          docker run --rm --name "$SCRATCH-adult" tickets 2>&1 | grep -qF 'One adult: 9 euros' ||
            { echo '`docker run --rm tickets` no longer sells a ticket for an adult. The word child belongs on the command line, not in the Dockerfile.'; exit 1; }
  why:
    file.wrong-form: "ENTRYPOINT is still in shell form, so a shell swallows the word child. Write it as a list: ENTRYPOINT [\"sh\", \"ticket.sh\"]"
  observe:
    both-prices:
      first: "#: save exec.Dockerfile as Dockerfile"
      prints: ["One child: 3 euros", "One adult: 9 euros", "CLOCK MUSEUM, season"]
      lacks: "season 20"
  wrong:
    - name: changed the file, but did not build
      run: ["#: save exec.Dockerfile as Dockerfile"]
      code: script.failed
    - name: everybody is a child now
      run: ["#: save exec.Dockerfile as Dockerfile", "sed -i 's/\"ticket.sh\"/&, \"child\"/' Dockerfile", "docker build -t tickets ."]
      code: script.failed
  accepts:
    - name: whole paths, and the program's own default
      run: ["#: save exec.Dockerfile as Dockerfile", "sed -i '/^CMD/d; s|\"sh\", \"|\"/bin/sh\", \"/app/|' Dockerfile", "docker build -t tickets ."]
  hints:
    - "The argument will reach the script only if there's no `/bin/sh -c` in between."
    - "Put each word in double quotes, separate them with commas, and enclose the list in square brackets. Then rebuild."
    - |
      Change the line, and save:

      ```dockerfile copy
      ENTRYPOINT ["sh", "ticket.sh"]
      ```

      Then:

      ```bash run
      docker build -t tickets .
      docker run --rm tickets child
      ```

season:
  goal: make the season a build argument that reaches the ticket, and build tickets for 2027
  points: 2
  needs: [exec]
  expect:
    - image: { ref: tickets, env: { SEASON: 2027 } }
    - script:
        name: a Dockerfile whose tickets show the season given to the build
        scratch: files
        timeout: 180
        run: |
          docker build -q -t "$SCRATCH" --build-arg SEASON=1999 . >/dev/null 2>&1 || { echo "The Dockerfile does not build. Run the build yourself to see the error."; exit 1; }
          docker run --rm --name "$SCRATCH" "$SCRATCH" 2>&1 | grep -qF 'season 1999' ||
            { echo 'Built with `--build-arg SEASON=1999`, the ticket does not say 1999. ENV has to take its value from an ARG, and both must be below FROM.'; exit 1; }
  why:
    image.wrong-env: "In the image tickets, SEASON is not 2027. ENV can only use an ARG that is declared between FROM and its own line, and the build has to be given the value."
  observe:
    printed:
      run: docker run --rm tickets
      prints: "CLOCK MUSEUM, season 2027"
  wrong:
    - name: the year written into ENV
      run: ["#: save exec.Dockerfile as Dockerfile", "sed -i 's/=$SEASON/=2027/' Dockerfile", "docker build --build-arg SEASON=2027 -t tickets ."]
      code: script.failed
  accepts:
    - name: the first ARG moved below FROM, and its value from the environment
      run:
        - "#: save exec.Dockerfile as Dockerfile"
        - "sed -i '/^ARG SEASON/d; /^FROM/a ARG SEASON=2026' Dockerfile"
        - "SEASON=2027 docker build --build-arg SEASON --tag tickets:latest ."
  hints:
    - "An `ARG` above `FROM` is out of scope below it."
    - "Write `ARG SEASON`, without a value, above `ENV SEASON=$SEASON`. Then build with `--build-arg SEASON=2027`."
    - |
      Add the line `ARG SEASON` below `RUN`, and save. Then:

      ```bash run
      docker build --build-arg SEASON=2027 -t tickets .
      ```

user:
  goal: build tickets for 2027 so that it sells tickets as an unprivileged user
  points: 3
  needs: [season]
  questions:
    owner:
      ask: "The folder was created by `RUN mkdir journal`. Who owns it?"
      choices:
        nobody: "nobody: the Dockerfile says USER nobody"
        root: "root: USER comes later in the file"
        builder: "The user who ran docker build"
      formerly:
        builder: ["The user of the machine who typed docker build"]
      review:
        ask: "A Dockerfile starts from busybox, has `RUN mkdir journal`, and ends with `USER nobody`. Who owns the folder journal?"
        explain: "USER applies only to the instructions after it, and to the container. Until then, this build runs as root."
  expect:
    - image: { ref: tickets, env: { SEASON: 2027 } }
    - script:
        name: an image whose ordinary user owns the journal and writes to it
        scratch: files
        timeout: 90
        run: |
          docker run --rm --name "$SCRATCH-user" --entrypoint sh tickets -c '
            test "$(id -u)" != 0 || { echo "Containers from tickets still run as root. Set USER in the Dockerfile, and build again."; exit 1; }
            test -O journal || { echo "The folder journal does not belong to $(id -un). Change its owner in a RUN above USER, and build again."; exit 1; }
            test -z "$(find journal -maxdepth 0 -perm -002)" || { echo "The folder journal is writable by everyone, but only its owner should be able to write to it. Remove the chmod, and build again."; exit 1; }
            sh ticket.sh child >/dev/null 2>&1
            grep -qs child journal/today || { echo "ticket.sh does not write the ticket into journal/today. Run the image to see the error."; exit 1; }
          ' || exit 1
          docker run --rm --name "$SCRATCH-child" tickets child 2>&1 | grep -qF 'One child: 3 euros' ||
            { echo '`docker run --rm tickets child` does not sell a ticket for a child. Run it to see why.'; exit 1; }
    - answer:
        question: owner
        accept: root
        explain: "Docker works from top to bottom. Who was the current user when it reached `RUN mkdir journal`?"
  why:
    image.wrong-env: "The image's season isn't 2027. A build argument applies to one build only, so pass `--build-arg SEASON=2027` each time."
  observe:
    denied:
      first: "sed -i '/^ENTRYPOINT/i USER nobody' Dockerfile"
      prints: "journal/today: Permission denied"
      proves: { owner: root }
  wrong:
    - name: opens the folder to everybody
      run:
        - "#: save Dockerfile"
        - "sed -i 's/chown nobody journal/& \\&\\& chmod 777 journal/' Dockerfile"
        - "docker build --build-arg SEASON=2027 -t tickets ."
        - "#: answer owner = root"
      code: script.failed
  accepts:
    - name: the whole working folder for a user given by number
      run:
        - "#: save season.Dockerfile as Dockerfile"
        - "printf 'RUN chown -R 65534:65534 /app\\nUSER 65534:65534\\n' >> Dockerfile"
        - "docker build --build-arg SEASON=2027 -t tickets ."
        - "#: answer owner = root"
  hints:
    - "The program runs as `nobody`, so `nobody` has to own the folder that it writes to."
    - "Run `chown` in a `RUN` instruction above `USER nobody`, while the build is still running as root."
    - |
      Keep `USER nobody` above `ENTRYPOINT`. Replace the line `RUN mkdir journal` with this one, and save:

      ```dockerfile copy
      RUN mkdir journal && chown nobody journal
      ```

      Then:

      ```bash run
      docker build --build-arg SEASON=2027 -t tickets .
      ```

      For the question: root, because `USER` affects only the instructions after it.

expose:
  goal: find out what EXPOSE does, then remove the container page
  points: 1
  needs: [user]
  questions:
    reach:
      ask: "The image says EXPOSE 8080. Does host port 8080 forward to the container?"
      choices:
        opens: "Yes: EXPOSE opens it"
        local: "Yes, but only for programs on this machine"
        documents: "No: EXPOSE only documents the port"
        user: "No: the user nobody isn't allowed to use ports"
      formerly:
        documents: ["No: EXPOSE only notes the port"]
        user: ["No: the user nobody may not use ports"]
      review:
        ask: "An image has `EXPOSE 8080` and `USER nobody`. You run it without `-p` or `-P`. Does host port 8080 forward to the container?"
        explain: "EXPOSE records which port the program listens on. Only `-p` or `-P` publishes a port on the host."
  expect:
    - event: { type: container, action: start, attributes: { name: page } }
    - container: { name: page, count: 0 }
    - answer:
        question: reach
        accept: documents
        explain: "While the container is running, try `curl http://localhost:8080/`. Which option of `docker run` publishes a port?"
  why:
    event.never: "Start the web server in a container named page, and try to connect to port 8080."
    event.other: "Start the web server in a container named page, and try to connect to port 8080."
  observe:
    closed:
      prints: ["Failed to connect to localhost port 8080", "Up ... 8080/tcp ... page"]
      lacks: "->8080"
      proves: { reach: documents }
  wrong:
    - name: answers without trying
      run: ["#: answer reach = documents"]
      code: event.never
  hints:
    - "Host ports are chosen when a container is created. Did this `docker run` ask Docker for one?"
    - "Start the container, try `curl`, and look for an arrow in the `PORTS` column of `docker ps`. Then remove the container."
    - |
      ```bash run
      docker run -d --name page --entrypoint httpd tickets -f -p 8080
      docker ps
      docker rm -f page
      ```

      For the question: `EXPOSE` only documents the port. Publishing it takes `-p 8080:8080` before the image's name.
