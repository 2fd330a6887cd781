build:
  goal: build the image river, and run it
  points: 1
  questions:
    version:
      ask: "environment.yml names no version of NumPy. Which one will the image get?"
      choices: { author: "The one that the script was written for", newest: "The newest that works with Python 3.13", oldest: "The oldest that works with Python 3.13" }
      review:
        ask: "A conda environment file lists `python=3.13` and `numpy`. Which version of NumPy does a fresh build get?"
        explain: "The solver prefers the newest version that fits, so the result depends on when you build."
  expect:
    - image: { ref: river }
    - answer: { question: version, accept: newest, explain: "The solver never reads the script. Among the versions that fit, which would most users want?" }
  observe:
    broken: { prints: ["NumPy 2.5.4", trapz], proves: { version: newest } }
  hints:
    - "Build the image, and wait until the prompt returns. Running it is meant to fail."
    - "The first line of its output names the version of NumPy."
    - "The solver chooses the newest version that fits."

pin:
  goal: river prints the reported volume, with the original NumPy
  points: 3
  needs: [build]
  expect:
    - file: { path: river.py, contains: "np.trapz(flow, hours * 3600)" }
    - script: { name: the original result, reads: false, timeout: 180, helpers: checks.sh, run: reproduces }
  why:
    file.lacks-text: "The calculation in river.py has changed. Restore it, and change the environment instead."
  wrong:
    - name: pins, but does not rebuild
      run: ["#: save environment.yml"]
      code: script.failed
    - name: changes the script
      run: ["sed -i s/trapz/trapezoid/ river.py"]
      code: file.lacks-text
      undo: ["sed -i s/trapezoid/trapz/ river.py"]
  hints:
    - "`last-run.txt` names the version. The image changes only when you build it again."
    - "Write the version after the package's name, as in `python=3.13`."
    - |
      ```bash run
      sed -i 's/- numpy.*/- numpy=2.2.6/' environment.yml
      docker build -t river .
      docker run --rm river
      ```

activate:
  goal: say what docker exec finds
  points: 1
  needs: [pin]
  questions:
    exec:
      ask: "What does `docker exec lab python --version` do?"
      choices: { works: "It runs the environment's Python", host: "It runs the host's Python", missing: "It finds no python" }
      review:
        ask: "An image's only Python is in a conda environment, which its entrypoint activates. What does `docker exec CONTAINER python` do?"
        explain: "docker exec skips the entrypoint, so the environment's bin folder isn't in PATH."
  expect:
    - answer: { question: exec, accept: missing, explain: "A process passes its variables to its children. Is the command of docker exec a child of the entrypoint?" }
  observe:
    active: { prints: /opt/conda/bin/python }
    inactive: { prints: "not found", proves: { exec: missing } }
    wrapped: { prints: Python 3.13 }
  hints:
    - "The entrypoint changes `PATH` for itself and for the processes that it starts."
    - "`docker exec` asks the engine to start a new process, with the image's own `PATH`."
    - "It finds no `python`."

lock:
  goal: river is built from a lockfile
  points: 3
  needs: [activate]
  questions:
    covers:
      ask: "Next year, somebody builds from your Dockerfile and lockfile. Which of these can be different?"
      choices: { numpy: "The version of NumPy", blas: "The version of libopenblas", base: "The files of the base image" }
      review:
        ask: "A Dockerfile starts from a tag, and installs a conda lockfile. Which of these can be different when it's built next year?"
        explain: "The lockfile fixes every conda package. The tag in FROM can move to another image."
  expect:
    - file: { path: environment.lock.yml, contains: ["numpy=2.2.6=", "libopenblas=", "python=3.13."] }
    - image: { ref: river, history: environment.lock.yml }
    - script:
        name: the original result, from the lockfile
        reads: false
        timeout: 180
        helpers: checks.sh
        run: |
          docker history --no-trunc river | grep micromamba | grep -q -e lock || fail "The image's micromamba command doesn't install from the lockfile. Change the RUN line too, and build again."
          reproduces
    - answer: { question: covers, accept: base, explain: "Two of the three are lines in the lockfile." }
  why:
    file.lacks-text: "environment.lock.yml isn't the complete list of the pinned environment. Export it from the image river."
    image.wrong-history: "The image river wasn't built from environment.lock.yml. Change the Dockerfile, and build again."
  wrong:
    - name: a copy of the wishes
      run: ["cp environment.yml environment.lock.yml", "#: answer covers = base"]
      code: file.lacks-text
    - name: a lockfile that nothing uses
      run: ["docker run --rm river micromamba env export -n base > environment.lock.yml", "#: answer covers = base"]
      code: image.wrong-history
  observe:
    exported: { prints: "numpy=2.2.6=" }
  hints:
    - "Redirect the output of the block above into the file, with `>`."
    - "The Dockerfile names the environment file twice: in `COPY` and in `RUN`."
    - |
      ```bash run
      docker run --rm river micromamba env export -n base > environment.lock.yml
      sed -i 's/environment.yml/environment.lock.yml/' Dockerfile
      docker build -t river .
      ```

      For the question: the base image, whose tag can move.
