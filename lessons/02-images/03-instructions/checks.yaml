build:
  goal: build the image tickets, and find the instructions that worked
  points: 1
  questions:
    worked:
      ask: "Which of these instructions did something during the build?"
      several: true
      choices:
        - "WORKDIR"
        - "COPY"
        - "RUN"
        - "EXPOSE"
        - "ENTRYPOINT"
        - "CMD"
  expect:
    - image: { ref: tickets, history: ticket.sh }
    - answer:
        question: worked
        all: ["WORKDIR", "COPY", "RUN"]
        explain: "Look for the numbered lines of the build in the terminal, from [1/4] to [4/4]. Each names its instruction. The first is FROM."
  observe:
    numbered:
      prints: ["[1/4] FROM", "[2/4] WORKDIR", "[3/4] COPY", "[4/4] RUN"]
      proves: { worked: "WORKDIR | COPY | RUN" }
  wrong:
    - name: thinks that CMD runs during the build
      run: ["#: answer worked = COPY | RUN | CMD"]
      code: answer.wrong
  hints:
    - "Build first. The answer is in the terminal."
    - "The numbered lines begin with [1/4] `FROM`. Which three instructions have the other numbers?"
    - |
      ```bash run
      docker build -t tickets .
      ```

      For the question: WORKDIR, COPY and RUN.

swallowed:
  goal: buy a ticket for a child, and find out where the word "child" goes
  points: 1
  needs: [build]
  questions:
    where:
      ask: "What became of the word child?"
      choices:
        - "Docker ignores everything after the image's name"
        - "CMD [\"adult\"] replaced it"
        - "A shell got it, and did not pass it on"
        - "ticket.sh does not know it"
  expect:
    - command: { ran: "docker run tickets child" }
    - answer:
        question: where
        accept: "A shell got it, and did not pass it on"
        explain: "Look at the first list that docker inspect prints. Which program does it start first, and what does that one start?"
  why:
    command.never-ran: "Buy a ticket for a child: `docker run --rm tickets child`"
  observe:
    adult-price:
      prints: "One adult: 9 euros"
    shell:
      prints: '["/bin/sh","-c","sh ticket.sh"] ["adult"]'
      proves: { where: "A shell got it, and did not pass it on" }
  wrong:
    - name: blames CMD
      run: ["#: answer where = CMD [\"adult\"] replaced it"]
      code: answer.wrong
  hints:
    - "Run both commands, and compare the first list with the line `ENTRYPOINT` in the Dockerfile."
    - "The list begins with `/bin/sh` and `-c`. Emil did not write that; Docker did, because his line has no brackets."
    - |
      ```bash run
      docker run --rm tickets child
      ```

      For the question: /bin/sh -c takes the word and starts sh ticket.sh without it.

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
    - "One line of the Dockerfile needs another form. Then build again."
    - "In exec form each word goes in double quotes, with commas between them, and brackets around all."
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
          docker build -q -t "$SCRATCH" --build-arg SEASON=1999 . >/dev/null 2>&1 || { echo "The Dockerfile does not build. Build it yourself to see why."; exit 1; }
          docker run --rm --name "$SCRATCH" "$SCRATCH" 2>&1 | grep -qF 'season 1999' ||
            { echo 'Built with `--build-arg SEASON=1999`, the ticket does not say 1999. The value has to get from an ARG to ENV, and both must be below FROM.'; exit 1; }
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
    - "An `ARG` above `FROM` is unknown below it."
    - "Write `ARG SEASON`, without a value, above `ENV SEASON=$SEASON`. Then build with `--build-arg SEASON=2027`."
    - |
      Add the line `ARG SEASON` below `RUN`, and save. Then:

      ```bash run
      docker build --build-arg SEASON=2027 -t tickets .
      ```

user:
  goal: build tickets for 2027 so that it sells tickets without being root
  points: 3
  needs: [season]
  questions:
    owner:
      ask: "Who owns the folder journal, as long as RUN only says mkdir journal?"
      choices:
        - "nobody: the Dockerfile says USER nobody"
        - "root: USER comes later in the file"
        - "The user of the machine who typed docker build"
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
            test -z "$(find journal -maxdepth 0 -perm -002)" || { echo "Every user may write to the folder journal. Only its owner should: leave out the chmod, and build again."; exit 1; }
            sh ticket.sh child >/dev/null 2>&1
            grep -qs child journal/today || { echo "ticket.sh does not write the ticket into journal/today. The museum needs its journal."; exit 1; }
          ' || exit 1
          docker run --rm --name "$SCRATCH-child" tickets child 2>&1 | grep -qF 'One child: 3 euros' ||
            { echo '`docker run --rm tickets child` does not sell a ticket for a child. Run it to see why.'; exit 1; }
    - answer:
        question: owner
        accept: "root: USER comes later in the file"
        explain: "Docker follows the file from top to bottom. Which user was set when it came to RUN mkdir journal?"
  why:
    image.wrong-env: "The new image has lost its season. Give the value with each build: --build-arg SEASON=2027"
  observe:
    denied:
      first: "sed -i '/^ENTRYPOINT/i USER nobody' Dockerfile"
      prints: "journal/today: Permission denied"
      proves: { owner: "root: USER comes later in the file" }
  wrong:
    - name: opens the folder to everybody
      run:
        - "#: save Dockerfile"
        - "sed -i 's/chown nobody journal/& \\&\\& chmod 777 journal/' Dockerfile"
        - "docker build --build-arg SEASON=2027 -t tickets ."
        - "#: answer owner = root: USER comes later in the file"
      code: script.failed
  accepts:
    - name: the whole working folder for a user given by number
      run:
        - "#: save season.Dockerfile as Dockerfile"
        - "printf 'RUN chown -R 65534:65534 /app\\nUSER 65534:65534\\n' >> Dockerfile"
        - "docker build --build-arg SEASON=2027 -t tickets ."
        - "#: answer owner = root: USER comes later in the file"
  hints:
    - "The Dockerfile needs a `USER`, and that user needs a folder to write into."
    - "`USER nobody` goes above `ENTRYPOINT`. The folder is made earlier, by root, who can give it away with chown."
    - |
      Keep `USER nobody` above `ENTRYPOINT`. Replace the line `RUN mkdir journal` with this one, and save:

      ```dockerfile copy
      RUN mkdir journal && chown nobody journal
      ```

      Then:

      ```bash run
      docker build --build-arg SEASON=2027 -t tickets .
      ```

      For the question: root, because `USER` comes later.

expose:
  goal: find out what EXPOSE does, then remove the container page
  points: 1
  needs: [user]
  questions:
    reach:
      ask: "The image says EXPOSE 8080. Does port 8080 of the machine lead to the container?"
      choices:
        - "Yes: EXPOSE opens it"
        - "Yes, but only for programs on this machine"
        - "No: EXPOSE only notes the port"
        - "No: the user nobody may not use ports"
  expect:
    - event: { type: container, action: start, attributes: { name: page } }
    - container: { name: page, count: 0 }
    - answer:
        question: reach
        accept: "No: EXPOSE only notes the port"
        explain: "Start the container page once more and try `curl http://localhost:8080/` from the machine. Remember which option of `docker run` published a port."
  why:
    event.never: "Start the web server in a container named page, and knock on port 8080."
    event.other: "Start the web server in a container named page, and knock on port 8080."
  observe:
    closed:
      prints: ["Failed to connect to localhost port 8080", "Up ... 8080/tcp ... page"]
      lacks: "->8080"
      proves: { reach: "No: EXPOSE only notes the port" }
  wrong:
    - name: answers without trying
      run: ["#: answer reach = No: EXPOSE only notes the port"]
      code: event.never
  hints:
    - "Start the container, knock, and read the PORTS column."
    - "`curl` says that it could not connect. The port is open only with the option `-p`, as in `docker run -p 8080:8080`."
    - "Run the three commands of the text one after the other. For the question: `EXPOSE` is a note, and `-p` opens the port."
