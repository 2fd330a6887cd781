watch:
  goal: cocoa on the running service's menu
  points: 2
  questions:
    image:
      ask: "You start another container from the service's image. Is cocoa on its menu?"
      choices: { "yes": "Yes: Compose has updated the image", "no": "No: only the running container has the new file" }
      review:
        ask: "Compose Watch has synced a menu with a new item into a running container. You start another container from the service's image. Does it have the item?"
        explain: "Syncing writes into one container. The image changes only with a build."
  expect:
    - compose: { services: { web: {} } }
    - http: { port: 8000, contains: cocoa }
    - answer: { question: image, accept: "no", explain: "The rule for menu.txt is `sync`. Where does that put the file?" }
  why:
    http.wrong-text: "The service's menu has no cocoa. Wait for \"Watch enabled\", and then add the line or save menu.txt again."
  observe:
    watching: { prints: Watch enabled, within: 300 }
    synced: { prints: cocoa 350, within: 120 }
    old: { prints: coffee 300, lacks: cocoa, proves: { image: "no" } }
  hints:
    - "The watcher sees only the changes that you make after it has printed \"Watch enabled\"."
    - "If you added the line too early, run `touch menu.txt`."
    - "For the question: no. `sync` doesn't touch the image."

cache:
  goal: the package redis in the running container
  points: 1
  needs: [watch]
  questions:
    again:
      ask: "You add redis to requirements.txt. What does the build do about Flask?"
      choices: { skips: "Nothing: its layer is cached", installs: "It installs it again, without downloading it", downloads: "It downloads and installs it again" }
      review:
        ask: "A RUN instruction installs requirements.txt, with a cache mount for pip's downloads. You add one package to the file. What does the build do about Flask, which was already listed?"
        explain: "The changed file invalidates the layer, so everything is installed again. The cache mount only saves the downloads."
  expect:
    - script:
        name: the package redis in cafe-web-1
        reads: true
        in: cafe-web-1
        run: |
          ls -d /usr/local/lib/python3*/*-packages/redis > /dev/null 2>&1 || { echo "The container doesn't have redis yet. Add it to requirements.txt, and wait for the rebuild."; exit 1; }
    - answer: { question: again, accept: installs, explain: "Flask and redis are installed by one instruction, into one layer. What survives when that layer is invalidated?" }
  observe:
    rebuilt: { prints: "Name: redis", within: 300 }
    reused:
      run: "mkdir -p /tmp/again; { cat requirements.txt; echo pymemcache; } > /tmp/again/requirements.txt; docker build --progress plain -f Dockerfile /tmp/again"
      prints: ["Using cached ...flask", "Successfully installed ...flask"]
      proves: { again: installs }
  hints:
    - "The rule for `requirements.txt` is `rebuild`, which takes a minute here."
    - "If the watcher isn't running, start it again. It builds the image first."
    - "For the question: pip installs Flask again, from the cache mount."

secret:
  goal: the token as a secret, and nowhere else
  points: 3
  needs: [cache]
  expect:
    - file: { path: payment_token.txt, contains: tok-demo-4711 }
    - file: { path: compose.yaml, lacks: tok-demo-4711 }
    - file: { path: .dockerignore, ignores: payment_token.txt, keeps: [app.py, menu.txt, requirements.txt] }
    - script:
        name: a token that only the secret's file holds
        reads: false
        timeout: 180
        run: |
          fail() { echo "$1"; exit 1; }
          git init -q --bare /tmp/empty.git
          git --git-dir /tmp/empty.git --work-tree . check-ignore -q payment_token.txt || fail "Git would commit payment_token.txt. Add it to .gitignore."
          ! docker inspect cafe-web-1 | grep -q tok-demo || fail "docker inspect still shows the token. Remove the variable, and start the watcher again."
          docker exec cafe-web-1 test -f /run/secrets/payment_token || fail "The container has no /run/secrets/payment_token. Declare the secret, grant it to web, and start the watcher again."
          curl -s --retry 40 --retry-delay 2 --retry-all-errors localhost:8000/payments | grep -q 4711 || fail "The service doesn't report the token at /payments."
  why:
    file.holds-text: "The token is still in compose.yaml. Remove the variable."
  wrong:
    - name: the file would end up in the image
      run: ["echo tok-demo-4711 > payment_token.txt", "#: save compose.yaml"]
      code: file.not-ignored
    - name: the old container is still running
      run: ["echo payment_token.txt | tee -a .dockerignore >> .gitignore"]
      code: script.failed
  hints:
    - "Four files change: the new `payment_token.txt`, `compose.yaml`, `.dockerignore` and `.gitignore`."
    - "In `compose.yaml`, replace `environment` with `secrets: [payment_token]`, and declare that secret at the top level, as in the example."
    - |
      ```bash run
      echo tok-demo-4711 > payment_token.txt
      echo payment_token.txt | tee -a .dockerignore >> .gitignore
      sed -i '/PAYMENT_TOKEN/d; s/environment:/secrets: [payment_token]/' compose.yaml
      printf '\nsecrets:\n  payment_token:\n    file: ./payment_token.txt\n' >> compose.yaml
      ```

      Then restart the watcher in terminal 2.

debug:
  goal: the right price for four coffees
  points: 3
  needs: [secret]
  questions:
    discount:
      ask: "What does `p discount` print?"
      review: false
  expect:
    - answer: { question: discount, number: 1080, explain: "Ask the debugger while the request for four coffees is waiting." }
    - file: { path: app.py, lacks: "breakpoint()" }
    - http: { port: 8000, path: /order/coffee/4, matches: "^1080$", wanted: "1080 for four coffees" }
    - http: { port: 8000, path: /order/tea/8, matches: "^1800$", wanted: "1800 for eight teas" }
    - http: { port: 8000, path: /order/tea/1, matches: "^250$", wanted: "250 for one tea" }
  why:
    file.holds-text: "app.py still has the breakpoint. Remove it, and type `c` if a request is waiting in the debugger."
  wrong:
    - name: the answer without the repair
      run: ["#: answer discount = 1080"]
      code: http.wrong-text
  observe:
    cheap: { prints: "120", within: 120 }
  hints:
    - "If the request returns at once, the container hasn't restarted with the breakpoint yet. Is the watcher running?"
    - "Ten percent of 1,200 is 120. Compare that with what `discount` holds."
    - "`discount` is 1080. In `app.py`, change `90` to `10`, and delete the line `breakpoint()`."

git:
  goal: an image cafe:v1 with only the committed files
  points: 2
  needs: [debug]
  questions:
    released:
      ask: "Which of the two additions will the image's menu have?"
      choices: { both: "The cocoa and the experiment", cocoa: "Only the cocoa", neither: "Neither" }
      review:
        ask: "You add cocoa to a menu file, commit, tag and push. Then you add an experiment, without committing. Which additions does an image have that's built from the tag's Git URL?"
        explain: "The builder fetches the tagged commit, and never reads your folder."
  expect:
    - image: { ref: "cafe:v1" }
    - command: { ran: "docker build ... git://localhost/cafe.git#v1", wanted: "a build from the Git URL" }
    - answer: { question: released, accept: cocoa, explain: "The builder reads the repository, not your folder. What does the tag point to?" }
  observe:
    committed: { prints: cocoa, lacks: experiment, proves: { released: cocoa } }
  hints:
    - "Push the tag first, so that the builder can fetch it."
    - "The URL takes the place of the dot at the end of `docker build`."
    - "For the question: only the cocoa was committed."
