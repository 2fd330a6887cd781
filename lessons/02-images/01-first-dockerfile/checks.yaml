try:
  goal: run the program without Docker, and find out what is missing
  points: 1
  questions:
    missing:
      ask: "Why can't this computer run the program?"
      choices:
        file: "The file app.py is missing"
        python: "The command python3 is missing"
        permission: "You don't have permission to run app.py"
        docker: "Docker is missing"
      formerly:
        file: ["The file app.py"]
        python: ["The program python3"]
        permission: ["The permission to run app.py"]
        docker: ["Docker"]
      review: false
  expect:
    - command: { ran: "python3 *app.py", code: any, wanted: "`python3 app.py` in the terminal" }
    - answer:
        question: missing
        accept: python
        explain: "Look at the first line of the error: what couldn't the shell find? `ls` shows which files are here."
  why:
    command.never-ran: "Run `python3 app.py` in the terminal first. It's expected to fail."
  observe:
    no-python:
      prints: ["python3: command not found", "apt-get install"]
      proves: { missing: python }
  wrong:
    - name: the wrong thing is missing
      run: ["python3 app.py", "#: answer missing = file"]
      code: answer.wrong
  hints:
    - "The shell's error message names the thing that it couldn't find."
    - "\"command not found\" means that no program of that name is installed. The name comes just before those words."
    - |
      ```bash run
      python3 app.py
      ```

      For the question: `python3` isn't installed, so the shell never got as far as opening `app.py`.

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
          starts=$(docker image inspect -f '{{.Config.Entrypoint}} {{.Config.Cmd}}' my-python-app 2>/dev/null) || { echo 'Once the image exists, the check also looks at its `CMD`.'; exit 1; }
          case $starts in
            *python*app.py*) ;;
            *) echo 'my-python-app is not set up to run app.py. End the Dockerfile with `CMD ["python", "app.py"]`, save it, and build.'; exit 1 ;;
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
    - "A Dockerfile only describes an image. You also have to build it."
    - "Save the listing as `Dockerfile`, with a capital D and no extension. `docker build` then needs `-t` with a name, followed by the folder."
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
      ask: "Will `docker run my-python-app` print the greeting?"
      choices:
        folder: "Yes: app.py is in the same folder as the Dockerfile"
        built: "Yes: the build would have failed otherwise"
        uncopied: "No: nothing has put app.py into the image"
        python: "No: the image doesn't contain Python"
      formerly:
        python: ["No: the image has no Python"]
      review:
        ask: "A Dockerfile has only `FROM python` and `CMD [\"python\", \"app.py\"]`. Beside it lies app.py, which prints a greeting. The build succeeds. Does a container from that image print the greeting?"
        explain: "CMD only records what to run, and the build doesn't check it. The file gets into the image only with COPY."
  expect:
    - event: { type: container, action: die, attributes: { image: my-python-app } }
    - answer:
        question: runs
        accept: uncopied
        explain: "Run it and read the error. Which line of the Dockerfile mentions app.py, and does it copy the file or only name it?"
  why:
    event.never: "Now run it: `docker run --name first-try my-python-app`"
  observe:
    no-file:
      prints: "can't open file '/app/app.py'"
      lacks: "Hello from Docker!"
      proves: { runs: uncopied }
    exit-code:
      prints: "Exited (2) ... first-try"
  wrong:
    - name: took the dot for a copy
      run: ["docker run --rm my-python-app", "#: answer runs = folder"]
      code: answer.wrong
  hints:
    - "A container starts with the files of its image. Which files did those three instructions put there?"
    - "Run the image and read the error. It comes from Python, so Python is there. What is it looking for?"
    - |
      ```bash run
      docker run --name first-try my-python-app
      ```

      For the question: no. `CMD` names `app.py`, but no instruction copies it.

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
          set -- $(docker inspect -f '{{.Image}} {{len .Mounts}} {{.Path}} {{.Args}}' python-container 2>/dev/null)
          test $# -gt 0 || { echo "There is no container named python-container yet."; exit 1; }
          test "$1" = "$(docker image inspect -f '{{.Id}}' my-python-app)" || { echo "python-container wasn't created from the current image my-python-app: remove the container with \`docker rm python-container\`, and run it again."; exit 1; }
          test "$2" = 0 || { echo "python-container gets files from a mount, but the program has to be in the image. Build the image, remove the container with \`docker rm python-container\`, and run it again without -v."; exit 1; }
          case $* in *app.py*) ;; *) echo "python-container didn't run app.py. Let the image's CMD start it: remove the container with \`docker rm python-container\`, and run it again."; exit 1 ;; esac
          docker diff python-container | grep -q 'app\.py$' && { echo "app.py was copied into python-container, but it has to be in the image. Build the image, remove the container with \`docker rm python-container\`, and run it again."; exit 1; }
          docker logs python-container 2>&1 | grep -qF 'Hello from Docker!' || { echo "python-container didn't print \"Hello from Docker!\". Restore the original app.py, build the image, remove the container with \`docker rm python-container\`, and run it again."; exit 1; }
  why:
    container.missing: "No container is named python-container yet. Complete the Dockerfile, build the image again, and run it with that name."
    container.wrong-exit-code: "python-container exited with an error, which `docker logs python-container` shows. If Python can't open app.py, the file isn't in the image's /app. Fix the Dockerfile, rebuild, remove the container with `docker rm python-container`, and run it again."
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
    - "The Dockerfile needs one more instruction, and then the image has to be rebuilt."
    - "Put `COPY app.py .` below `WORKDIR`. Save, repeat the build command, and run a new container with `--name python-container`."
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
      ask: "You've edited and saved app.py. What does `docker run --rm my-python-app` print now?"
      choices:
        - "Hello from Docker!"
        - "Good evening!"
        - "Both lines"
        - "An error, because the file has changed"
      review:
        ask: "You build an image that copies app.py, which prints \"Hello from Docker!\". You then edit app.py to print \"Good evening!\", and don't rebuild. What does a new container print?"
        explain: "The container runs the copy that COPY made during the build. Rebuild the image to get the edit."
  expect:
    - answer:
        question: prints
        accept: "Hello from Docker!"
        explain: "Try it before you rebuild. The container runs the copy that COPY made. When was that copy taken?"
    - container: { name: evening, state: exited, exitCode: 0 }
    - script:
        name: the greeting of the image's own app.py in the log of evening
        reads: true
        run: |
          set -- $(docker inspect -f '{{.Image}} {{len .Mounts}} {{.Path}} {{.Args}}' evening 2>/dev/null)
          test $# -gt 0 || { echo "There is no container named evening yet."; exit 1; }
          test "$1" = "$(docker image inspect -f '{{.Id}}' my-python-app)" || { echo "evening wasn't created from the current image my-python-app: remove the container with \`docker rm evening\`, and run it again."; exit 1; }
          test "$2" = 0 || { echo "evening gets files from a mount, but the program has to be in the image. Build the image, remove the container with \`docker rm evening\`, and run it again without -v."; exit 1; }
          case $* in *app.py*) ;; *) echo "evening didn't run app.py. Let the image's CMD start it: remove the container with \`docker rm evening\`, and run it again."; exit 1 ;; esac
          docker diff evening | grep -q 'app\.py$' && { echo "app.py was changed in the container evening, but it has to be in the image. Build the image, remove the container with \`docker rm evening\`, and run it again."; exit 1; }
          docker logs evening 2>&1 | grep -qF 'Good evening!' || { echo "evening didn't print \"Good evening!\". The image contains app.py as it was when you built it. Save the new text, build the image, remove the container with \`docker rm evening\`, and run it again."; exit 1; }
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
    - "The image contains `app.py` as it was when you last built it."
    - "Save `app.py`, rebuild the image, and run it with `--name evening`. If that name is taken, run `docker rm evening` first."
    - |
      Save `app.py`. Then:

      ```bash run
      docker build -t my-python-app .
      docker run --name evening my-python-app
      ```

      For the question: it prints the old greeting until you rebuild.
