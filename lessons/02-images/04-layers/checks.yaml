weigh:
  goal: build choir:1, and find out how large it is and why
  points: 2
  questions:
    size:
      ask: "busybox has a little over 2 MB, and RUN rm deletes the log of 1 MB. How large is the image?"
      choices:
        - "About 2 MB: the log is deleted"
        - "About 3 MB: busybox and the log"
        - "About 4 MB: the log counts twice"
  expect:
    - image: { ref: "choir:1", history: "rm visits.log" }
    - answer:
        question: size
        accept: "About 3 MB: busybox and the log"
        explain: "Look at the last column of `docker images choir`. Then look at `docker history choir:1`: how much does the line with rm take away?"
  observe:
    size:
      prints: "choir 1 ... 3.3...MB"
      proves: { size: "About 3 MB: busybox and the log" }
    history:
      prints: ["COPY . . ... 1MB", "rm visits.log ... 0B", "<missing>"]
  wrong:
    - name: thinks that rm makes an image smaller
      run: ["#: answer size = About 2 MB: the log is deleted"]
      code: answer.wrong
  hints:
    - "Three commands of the text, and one look at the sizes."
    - "`docker history` lists the size of each instruction. `COPY` brings 1 MB. No line has a size below zero."
    - |
      ```bash run
      docker build -t choir:1 .
      docker history choir:1
      ```

      For the question: deleting takes nothing away, so the log still counts.

secret:
  goal: print the password that was deleted from choir:old
  points: 2
  needs: [weigh]
  # The old password is in no file of the workspace, so only the image's layers can give it away.
  prepare:
    hidden: true
    run:
      - >-
        folder=$(mktemp -d) && cd "$folder" &&
        echo '<h1>Choir of the north quay</h1>' > index.html &&
        echo piano-then-fortissimo > password.txt &&
        printf 'FROM busybox:1.37\nWORKDIR /srv/choir\nCOPY . .\nRUN rm password.txt\n' > Dockerfile &&
        docker build -q -t choir:old . && rm -r "$folder"
  questions:
    who:
      ask: "RUN rm deleted password.txt during the build. Who can read it?"
      choices:
        - "Nobody"
        - "Only Milan, who has the Dockerfile"
        - "Everybody who has the image"
        - "Everybody who visits the website"
  expect:
    - command: { prints: piano-then-fortissimo, wanted: "a command that prints the old password from the layers of choir:old" }
    - answer:
        question: who
        accept: "Everybody who has the image"
        explain: "The website shows what the container sees, and ls did not list the file there. But the command with find reads it from the layers. What does somebody need to run that command?"
  observe:
    hidden:
      prints: index.html
      lacks: password.txt
    found:
      prints: piano-then-fortissimo
      proves: { who: "Everybody who has the image" }
  accepts:
    - name: from the archive that docker save writes
      run:
        - "mkdir /tmp/old && docker save choir:old | tar -x -C /tmp/old"
        - "for layer in /tmp/old/blobs/sha256/*; do tar -xOf $layer srv/choir/password.txt 2>/dev/null; done"
        - "#: answer who = Everybody who has the image"
  wrong:
    - name: reads the file in the workspace
      run: ["cat password.txt", "#: answer who = Everybody who has the image"]
      code: command.never-ran
    - name: trusts the deletion
      run: ["#: answer who = Nobody"]
      code: answer.wrong
  hints:
    - "The container does not show the file. One of the layers below does."
    - "Run the long command with find. It prints the password."
    - "Press Run beside the command with find. For the question: the layers come with the image."

ignore:
  goal: keep the log and the password out with .dockerignore, and build choir:2
  points: 3
  needs: [secret]
  expect:
    - file: { path: .dockerignore, ignores: [visits.log, password.txt], keeps: [index.html, make-wordlist.sh, songs/ferry.txt] }
    - image: { ref: "choir:2" }
    - script:
        name: the website in choir:2, and neither log nor password in any layer
        reads: true
        run: |
          layers=$(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}:{{.GraphDriver.Data.LowerDir}}' choir:2 2>/dev/null | tr : ' ')
          test -n "$layers" || { echo "There is no image choir:2 yet."; exit 1; }
          files=$(find $layers -type f)
          for file in password.txt visits.log; do
            case $files in */$file*) echo "One layer of choir:2 still holds $file. Save .dockerignore, and build choir:2 again."; exit 1 ;; esac
          done
          for file in index.html words.txt; do
            case $files in */$file*) ;; *) echo "choir:2 has no $file, which the website needs. Take only the line with rm out of the Dockerfile, and build again."; exit 1 ;; esac
          done
  why:
    image.build-failed: "The build has failed. If it says \"can't remove 'visits.log'\", take the line RUN rm out of the Dockerfile: the files are not copied any more, so there is nothing to remove."
    image.other-tag: "Build the second version: `docker build -t choir:2 .`"
  observe:
    smaller:
      first: "#: save ignore.Dockerfile as Dockerfile"
      prints: ["choir 2 ... 2.3...MB", "choir 1 ... 3.3...MB"]
  wrong:
    - name: a second name for the old image instead of a build
      run: ["#: save .dockerignore", "docker tag choir:1 choir:2"]
      code: script.failed
      undo: ["docker rmi choir:2"]
  accepts:
    - name: patterns instead of names
      run: ["printf '*.log\\n**/pass*\\n' > .dockerignore", "sed -i '/RUN rm/d' Dockerfile", "docker build --tag choir:2 ."]
  hints:
    - "Which two files should `COPY` never see? And which line of the Dockerfile has nothing left to do then?"
    - "Save `.dockerignore` with the two names, and take the line with rm out of the Dockerfile. Then build with the tag `choir:2`."
    - |
      Press Save above the listing, delete line 4 of the Dockerfile, and save. Then:

      ```bash run
      docker build -t choir:2 .
      ```

date:
  goal: correct the date, predict what the next build repeats, and build choir:2 again
  points: 1
  needs: [ignore]
  questions:
    again:
      ask: "Only index.html has changed. What does the build repeat?"
      choices:
        - "Nothing"
        - "Only COPY . ."
        - "COPY . . and RUN sh make-wordlist.sh"
        - "Everything, from FROM on"
  expect:
    - file: { path: index.html, contains: "12 June", lacks: "11 June" }
    - script:
        name: the new date in choir:2
        reads: true
        run: |
          layers=$(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}:{{.GraphDriver.Data.LowerDir}}' choir:2 2>/dev/null | tr : ' ')
          test -n "$layers" && grep -qs '12 June' "$(find $layers -name index.html | head -n 1)" ||
            { echo "The page in choir:2 does not say 12 June. Save index.html, and build choir:2 again."; exit 1; }
    - answer:
        question: again
        accept: "COPY . . and RUN sh make-wordlist.sh"
        explain: "Build, and look which lines say CACHED. The others were done again. Once one instruction has a new result, what happens to those below it?"
  observe:
    repeated:
      first: "#: save index.html"
      prints: ["CACHED [2/4] WORKDIR", "[3/4] COPY . .", "[4/4] RUN sh make-wordlist.sh"]
      lacks: ["CACHED [3/4]", "CACHED [4/4]"]
      proves: { again: "COPY . . and RUN sh make-wordlist.sh" }
  wrong:
    - name: changed the page, but did not build
      run: ["#: save index.html", "#: answer again = COPY . . and RUN sh make-wordlist.sh"]
      code: script.failed
  hints:
    - "Find the first instruction that reads `index.html`."
    - "`COPY . .` copies the page, so it has a new result. Everything below an instruction with a new result is done again."
    - "Write 12 June in `index.html`, save it, and run `docker build -t choir:2 .`. For the question: `COPY . .` and what comes after it."

order:
  goal: build choir:3, then choir:4 with the new time, without making the word list again
  points: 3
  needs: [date]
  expect:
    - image: { ref: "choir:3" }
    - image: { ref: "choir:4" }
    - script:
        name: the new time in choir:4
        reads: true
        run: |
          layers=$(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}:{{.GraphDriver.Data.LowerDir}}' choir:4 2>/dev/null | tr : ' ')
          test -n "$layers" && grep -qs '8 *pm' "$(find $layers -name index.html | head -n 1)" ||
            { echo "No image choir:4 has a page that says 8 pm. Save index.html, and build choir:4 from a Dockerfile that copies it."; exit 1; }
    - script:
        name: a Dockerfile that makes the word list for new songs, but not for a new page
        scratch: files
        timeout: 240
        run: |
          build() { docker build -q -t "$SCRATCH:$1" . >/dev/null 2>&1 || { echo "The Dockerfile does not build. Build it yourself to see why."; exit 1; }; }
          content() { cat "$(find $(docker image inspect -f '{{.GraphDriver.Data.UpperDir}}:{{.GraphDriver.Data.LowerDir}}' "$SCRATCH:$1" 2>/dev/null | tr : ' ') -name "$2" -type f | head -n 1)" 2>/dev/null; }
          # Songs of one word make the list quickly, and the random line tells one run of the script from another.
          for song in songs/*.txt; do echo encore > "$song"; done
          printf '\ncat /proc/sys/kernel/random/uuid >> ../words.txt\n' >> make-wordlist.sh
          build first
          list=$(content first words.txt)
          case $list in *encore:*) ;; *) echo "Built with other songs, the image does not have their words in words.txt. RUN has to make the list, with the songs in a folder named songs, and no COPY may overwrite it."; exit 1 ;; esac
          echo '<p>Sold out.</p>' >> index.html
          build second
          content second index.html | grep -q 'Sold out' || { echo "A change in index.html does not reach the image. The page still has to be copied."; exit 1; }
          test "$list" = "$(content second words.txt)" || { echo "A change in index.html still makes the word list again. No instruction above the slow one may copy the page."; exit 1; }
  why:
    image.other-tag: "This step needs two builds from the new Dockerfile: choir:3, and after one more change in index.html, choir:4."
  observe:
    cached:
      run: "echo >> index.html && docker build -t choir:4 ."
      prints: "CACHED ... RUN sh make-wordlist.sh"
  wrong:
    - name: keeps the old order
      run: ["docker tag choir:2 choir:3", "#: save later.html as index.html", "docker build -t choir:4 ."]
      code: script.failed
      undo: ["docker rmi choir:3 choir:4", "sed -i 's/8 pm/7 pm/' index.html"]
    - name: makes the list once, outside the build
      run:
        - "sh make-wordlist.sh; sed -i '/^RUN/d' Dockerfile"
        - "docker tag choir:2 choir:3"
        - "#: save later.html as index.html"
        - "docker build -t choir:4 ."
      code: script.failed
      undo: ["rm words.txt; docker rmi choir:3 choir:4", "sed -i 's/8 pm/7 pm/' index.html"]
  accepts:
    - name: the list from a stage of its own
      run: ["#: save stages.Dockerfile as Dockerfile", "docker build -t choir:3 .", "sed -i 's/7 pm/8 pm/' index.html && docker build -t choir:4 ."]
  hints:
    - "The slow instruction has to come before the one that copies the page."
    - "Copy `make-wordlist.sh` and the folder songs, run the script, then `COPY . .` as the last of the four. Build `choir:3`, change the time in `index.html`, save, and build `choir:4`."
    - |
      Replace `COPY . .` and `RUN` with these four lines:

      ```dockerfile copy
      COPY make-wordlist.sh .
      COPY songs songs
      RUN sh make-wordlist.sh
      COPY . .
      ```

      Save, then:

      ```bash run
      docker build -t choir:3 .
      ```

      Change 7 pm to 8 pm in `index.html`, and save. Then:

      ```bash run
      docker build -t choir:4 .
      ```
