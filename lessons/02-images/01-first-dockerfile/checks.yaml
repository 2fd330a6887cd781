try:
  goal: run the program without Docker, and find out what is missing
  points: 1
  questions:
    missing:
      ask: "What does this computer lack?"
      choices:
        - "The file app.py"
        - "The program python3"
        - "The permission to run app.py"
        - "Docker"
  expect:
    - command: { ran: "python3 *app.py", code: any, wanted: "`python3 app.py` in the terminal" }
    - answer:
        question: missing
        accept: "The program python3"
        explain: "Read the first words of the message: they name what the terminal did not find. `ls` shows which files are here."
  why:
    command.never-ran: "Try it first: type python3 app.py into the terminal. It is all right that it fails."
  observe:
    no-python:
      prints: ["python3: command not found", "apt-get install"]
      proves: { missing: "The program python3" }
  wrong:
    - name: the wrong thing is missing
      run: ["python3 app.py", "#: answer missing = The file app.py"]
      code: answer.wrong
  hints:
    - "Type the command from the text, and read the message word by word."
    - "\"command not found\" means that there is no program of that name. The name comes before it."
    - |
      ```bash run
      python3 app.py
      ```

      For the question: it is the program python3 that was not found.

recipe:
  goal: write a Dockerfile, and build the image my-python-app from it
  points: 2
  needs: [try]
  expect:
    - file: { path: Dockerfile, instruction: { name: FROM, contains: "python:3.13-slim" } }
    - image: { ref: my-python-app, workdir: /app }
    - script:
        name: an image whose containers start Python with app.py
        reads: true
        run: |
          case $(docker image inspect -f '{{.Config.Entrypoint}} {{.Config.Cmd}}' my-python-app 2>/dev/null) in
            *python*app.py*) ;;
            *) echo 'No image my-python-app starts app.py yet. End the Dockerfile with `CMD ["python", "app.py"]`, save it, and build.'; exit 1 ;;
          esac
  observe:
    listed:
      prints: ["my-python-app latest", "python 3.13-slim"]
  wrong:
    - name: a second name for the base image instead of a build
      run: ["#: save recipe.Dockerfile as Dockerfile", "docker tag python:3.13-slim my-python-app"]
      code: image.wrong-workdir
      undo: ["docker rmi my-python-app"]
  accepts:
    - name: python3 as the entrypoint
      run: ["#: save split.Dockerfile as Dockerfile", "docker image build --tag my-python-app:latest ./"]
  hints:
    - "A recipe alone makes no image. One command follows it."
    - "Press Save above the listing; the file is called Dockerfile, with a capital D and no extension. Then `docker build` needs `-t` with a name, and the folder."
    - |
      Press Save above the listing. Then, with the dot at the end:

      ```bash run
      docker build -t my-python-app .
      ```

run:
  goal: predict whether the program runs, then try it
  points: 1
  needs: [recipe]
  questions:
    runs:
      ask: "The image was built from those three lines. Does `docker run my-python-app` print the greeting?"
      choices:
        - "Yes: app.py is in the same folder as the Dockerfile"
        - "Yes: the build would have failed otherwise"
        - "No: nothing has put app.py into the image"
        - "No: the image has no Python"
  expect:
    - event: { type: container, action: die, attributes: { image: my-python-app } }
    - answer:
        question: runs
        accept: "No: nothing has put app.py into the image"
        explain: "Run it and read the message. Then go through the three lines of the Dockerfile: which of them says something about app.py, and does it copy the file or only name it?"
  why:
    event.never: "Now run it: `docker run --name first-try my-python-app`"
  observe:
    no-file:
      prints: "can't open file '/app/app.py'"
      lacks: "Hello from Docker!"
      proves: { runs: "No: nothing has put app.py into the image" }
    exit-code:
      prints: "Exited (2) ... first-try"
  wrong:
    - name: took the dot for a copy
      run: ["docker run --rm my-python-app", "#: answer runs = Yes: app.py is in the same folder as the Dockerfile"]
      code: answer.wrong
  hints:
    - "Run it and read what Python says."
    - "Python started, so Python is there. It cannot open a file. Which of your three instructions would have brought that file into the image?"
    - |
      ```bash run
      docker run --name first-try my-python-app
      ```

      For the question: none of the three lines copies app.py.

copy:
  goal: copy app.py into the image, and run it in a container named python-container
  points: 3
  needs: [run]
  expect:
    - container: { name: python-container, state: exited, exitCode: 0 }
    - script:
        name: the greeting of the image's own app.py in the log of python-container
        reads: true
        run: |
          again='remove the container with `docker rm python-container`, and run it again'
          set -- $(docker inspect -f '{{.Image}} {{len .Mounts}} {{.Path}} {{.Args}}' python-container 2>/dev/null)
          test $# -gt 0 || { echo "There is no container named python-container yet."; exit 1; }
          test "$1" = "$(docker image inspect -f '{{.Id}}' my-python-app)" || { echo "python-container was not created from the current image my-python-app: $again."; exit 1; }
          test "$2" = 0 || { echo "python-container gets files from a mount, but the program has to be in the image. Build the image, $again without -v."; exit 1; }
          case $* in *app.py*) ;; *) echo "python-container did not run app.py. Let the image's CMD start it: $again."; exit 1 ;; esac
          docker diff python-container | grep -q 'app\.py$' && { echo "app.py was copied into python-container, but it has to be in the image. Build the image, $again."; exit 1; }
          docker logs python-container 2>&1 | grep -qF 'Hello from Docker!' || { echo "python-container did not print \"Hello from Docker!\". Copy Noor's app.py as it is: build the image, $again."; exit 1; }
  why:
    container.missing: "No container is named python-container yet. Complete the Dockerfile, build the image again, and run it with that name."
    container.wrong-exit-code: "python-container has failed; `docker logs python-container` says why. If Python cannot open app.py, the image does not have it in /app: correct the Dockerfile, build again, remove the container with `docker rm python-container`, and run it again."
  observe:
    greets:
      run: docker logs python-container
      prints: "Hello from Docker!"
  wrong:
    - name: forgot to build again
      run: ["#: save Dockerfile", "docker run --name python-container my-python-app"]
      code: container.wrong-exit-code
      undo: ["docker rm python-container"]
    - name: mounts the folder instead of copying the file
      run: ['docker run --name python-container -v "$PWD:/app" my-python-app']
      code: script.failed
      undo: ["docker rm python-container"]
  accepts:
    - name: the whole folder, and the image by its id
      run:
        - "sed -i '/^COPY/d; /^WORKDIR/a ADD ./ /app/' Dockerfile"
        - "docker create --name python-container $(docker build -q -t my-python-app .) && docker start -a python-container"
  hints:
    - "The recipe needs one more line, and after that the image has to be built again."
    - "The line is `COPY app.py .` and goes below `WORKDIR`. Save, build with the same command as before, then run a new container with `--name python-container`."
    - |
      Add this line below `WORKDIR`, and save:

      ```dockerfile copy
      COPY app.py .
      ```

      Then:

      ```bash run
      docker build -t my-python-app .
      docker run --name python-container my-python-app
      ```

change:
  goal: make the program print "Good evening!" from a container named evening
  points: 2
  needs: [copy]
  questions:
    prints:
      ask: "You have changed app.py and saved it. What does `docker run --rm my-python-app` print now?"
      choices:
        - "Hello from Docker!"
        - "Good evening!"
        - "Both lines"
        - "An error, because the file has changed"
  expect:
    - answer:
        question: prints
        accept: "Hello from Docker!"
        explain: "Try it before you build again. COPY made a copy of app.py; when did it do so?"
    - container: { name: evening, state: exited, exitCode: 0 }
    - script:
        name: the greeting of the image's own app.py in the log of evening
        reads: true
        run: |
          again='remove the container with `docker rm evening`, and run it again'
          set -- $(docker inspect -f '{{.Image}} {{len .Mounts}} {{.Path}} {{.Args}}' evening 2>/dev/null)
          test $# -gt 0 || { echo "There is no container named evening yet."; exit 1; }
          test "$1" = "$(docker image inspect -f '{{.Id}}' my-python-app)" || { echo "evening was not created from the current image my-python-app: $again."; exit 1; }
          test "$2" = 0 || { echo "evening gets files from a mount, but the program has to be in the image. Build the image, $again without -v."; exit 1; }
          case $* in *app.py*) ;; *) echo "evening did not run app.py. Let the image's CMD start it: $again."; exit 1 ;; esac
          docker diff evening | grep -q 'app\.py$' && { echo "app.py was changed in the container evening, but it has to be in the image. Build the image, $again."; exit 1; }
          docker logs evening 2>&1 | grep -qF 'Good evening!' || { echo "evening did not print \"Good evening!\". An image holds app.py as it was at the build. Save the new text, build the image, $again."; exit 1; }
  why:
    container.missing: "No container is named evening yet. Get the new text into the image, then run it with that name."
  observe:
    old-greeting:
      first: "#: save app.py"
      prints: "Hello from Docker!"
      lacks: "Good evening!"
      proves: { prints: "Hello from Docker!" }
  wrong:
    - name: forgot to build again
      run: ["#: save app.py", "docker run --name evening my-python-app", "#: answer prints = Hello from Docker!"]
      code: script.failed
      undo: ["docker rm evening"]
    - name: copies the file into the container
      run: ["docker create --name evening my-python-app", "docker cp app.py evening:/app/", "docker start -a evening", "#: answer prints = Hello from Docker!"]
      code: script.failed
      undo: ["docker rm evening"]
    - name: prints the text without the program
      run: ["docker run --name evening --entrypoint echo my-python-app 'Good evening!'", "#: answer prints = Hello from Docker!"]
      code: script.failed
      undo: ["docker rm evening"]
  hints:
    - "The image holds a copy of `app.py`, from the time when you built it."
    - "Save `app.py`, build the image again with the same command as before, then run it with `--name evening`. A container of that name that exists already has to be removed first: `docker rm evening`."
    - |
      Save `app.py`. Then:

      ```bash run
      docker build -t my-python-app .
      docker run --name evening my-python-app
      ```

      For the question: without a new build you see the old text.
