memory:
  goal: see what happens to a process that goes over its memory limit
  points: 1
  questions:
    over:
      ask: "The program wants 100 MB and may have 32. What happens?"
      choices:
        - "It gets 32 MB and works more slowly"
        - "The kernel ends it"
        - "Docker stops the other containers to make room"
        - "The limit is raised"
  expect:
    - container: { name: resize, image: busybox, memory: 32, state: exited, exitCode: 137 }
    - answer:
        question: over
        accept: "The kernel ends it"
        explain: "Run it, and look at the exit code in `docker ps -a`. Which signal has that number, after you subtract 128?"
  why:
    container.missing: "There is no container called resize yet. Run the script with its limit: `docker run --name resize -m 32m -v ./photos:/srv:ro busybox sh /srv/resize.sh`"
    container.other-name: "No container is called resize yet. Run the line from the text, with --name resize."
    container.wrong-memory: "The container resize has another limit. Remove it with `docker rm resize`, and run it again with `-m 32m`."
    container.wrong-exit-code: "The program has finished, so nothing has limited it. Remove the container with `docker rm resize`, and run it again with `-m 32m`."
  observe:
    silent: { prints: "resize: loading a photo of 100 MB", lacks: ["records", "out of memory", "Killed"] }
    killed:
      prints: ["Exited (137) ... resize", "true"]
      proves: { over: "The kernel ends it" }
  wrong:
    - name: a volume called photos instead of the folder
      run: ["docker run --name resize -m 32m -v photos:/srv:ro busybox sh /srv/resize.sh"]
      code: container.volume-for-folder
      undo: ["docker rm resize", "docker volume rm photos"]
    - name: believes in a slow program
      run: ["#: answer over = It gets 32 MB and works more slowly"]
      code: answer.wrong
  hints:
    - "Run the script in a container with a limit, then look at how it exited."
    - "The limit is `-m 32m`, and the container is called resize. `docker ps -a` shows its exit code."
    - |
      ```bash run
      docker run --name resize -m 32m -v ./photos:/srv:ro busybox sh /srv/resize.sh
      ```

      For the question: the kernel ends it.

enough:
  goal: let resize finish, with a memory limit of at most 200 MB
  points: 1
  needs: [memory]
  expect:
    - container: { name: resize, state: exited, exitCode: 0 }
    - script:
        name: the whole photo, loaded within a memory limit
        reads: true
        run: |
          limit=$(docker inspect -f '{{.HostConfig.Memory}}' resize) || exit 1
          [ "$limit" -gt 0 ] || { echo "resize has finished, but nothing limits its memory."; exit 1; }
          [ "$limit" -le $((200 << 20)) ] || { echo "resize may take $((limit >> 20)) MB, but Yuki can spare only 200."; exit 1; }
          docker logs resize 2>&1 | grep -q "^$((100 << 20)) bytes" || { echo "resize has not loaded the photo of 100 MB. It must run resize.sh, unchanged."; exit 1; }
  why:
    container.missing: &no-resize "There is no container called resize at the moment. Run the script in one, without `--rm`."
    container.other-name: *no-resize
    container.gone: *no-resize
    container.wrong-exit-code: "The script in resize has not finished. Exit code 137 means that its limit is too small, or that this is still the old container."
  observe:
    copied: { run: docker logs resize, prints: "(100.0MB) copied" }
  accepts:
    - name: the limit of the old container raised
      run: ["docker update --memory 128m --memory-swap 256m resize", "docker start -a resize"]
  wrong:
    - name: no limit at all
      run: ["docker rm resize", "docker run --name resize -v ./photos:/srv:ro busybox sh /srv/resize.sh"]
      code: script.failed
  hints:
    - "Choose a limit between what the program needs and what Yuki can spare. The old container still has the name."
    - "`docker rm resize`, and then the same `docker run` line with another number after `-m`."
    - |
      ```bash run
      docker rm resize
      docker run --name resize -m 160m -v ./photos:/srv:ro busybox sh /srv/resize.sh
      ```

cpu:
  goal: give sharpen a quarter of the CPU, and measure the difference
  points: 1
  needs: [enough]
  questions:
    quarter:
      ask: "How long does sharpen take with a quarter of the CPU?"
      choices:
        - "As long as before"
        - "About four times as long"
        - "It is killed"
  expect:
    - command:
        ran: ["docker run --cpus 0.25", "docker run --cpu-quota 25000"]
        prints: "sharpen: done"
        wanted: "sharpen.sh in a container with `--cpus 0.25`"
    - answer:
        question: quarter
        accept: "About four times as long"
        explain: "Compare the lines that begin with real."
  why:
    command.never-ran: "Measure with the limit: `docker run --rm --cpus 0.25 -v ./photos:/srv:ro busybox time sh /srv/sharpen.sh`"
  observe:
    unlimited: { prints: ["sharpen: done", "real"] }
    limited: { prints: ["sharpen: done", "real", "user", "sys"] }
    # against the CPU time of the same run, because two runs differ with the load on the host
    share:
      run: >-
        docker run --rm --cpus 0.25 -v ./photos:/srv:ro busybox time -p sh /srv/sharpen.sh 2>&1 |
        awk '/^real/ { real = $2 } /^(user|sys)/ { cpu += $2 } END { print real, cpu, "throttled:", (real > 3 * cpu) }'
      prints: "throttled: 1"
      proves: { quarter: "About four times as long" }
  hints:
    - "Measure twice, with and without the limit, and compare."
    - "The limit is `--cpus 0.25`. The line real says how long you waited."
    - |
      ```bash run
      docker run --rm --cpus 0.25 -v ./photos:/srv:ro busybox time sh /srv/sharpen.sh
      ```

      For the question: about four times as long.

processes:
  goal: let upload finish, with a limit of at most 200 processes
  points: 2
  needs: [cpu]
  expect:
    - container: { name: upload, image: busybox, state: exited, exitCode: 0 }
    - script:
        name: a limit on the processes of upload
        reads: true
        run: |
          limit=$(docker inspect -f '{{.HostConfig.PidsLimit}}' upload) || exit 1
          case $limit in '<nil>' | 0 | -1) echo "upload has finished, but nothing limits its processes. Remove it, and run it again with --pids-limit."; exit 1 ;; esac
          [ "$limit" -le 200 ] || { echo "upload has a limit of $limit processes, far more than it needs. Remove it, and run it again with at most 200."; exit 1; }
          docker logs upload 2>&1 | grep -q '50 photos on their way' || { echo "upload has not sent the 50 photos. It must run upload.sh, unchanged."; exit 1; }
  why:
    container.missing: "There is no container called upload at the moment. Run the line from the text, with a limit that is high enough."
    container.other-name: "No container is called upload at the moment. Run the line from the text, with --name upload and a limit that is high enough."
    container.wrong-exit-code: "upload could not start all its processes. Remove it with `docker rm upload`, and run it again with a higher `--pids-limit`."
  observe:
    no-fork: { prints: "can't fork", lacks: "on their way" }
  wrong:
    - name: a limit, but not the script
      run: ["docker run --name upload --pids-limit 20 busybox true"]
      code: script.failed
      undo: ["docker rm upload"]
    - name: too few processes
      run: ["docker run --name upload --pids-limit 20 -v ./photos:/srv:ro busybox sh /srv/upload.sh"]
      code: container.wrong-exit-code
      undo: ["docker rm upload"]
  hints:
    - "50 photos need 50 processes, and the script is one as well."
    - "Any number from 51 to 200 will do; 100 leaves some room. Remove the old container first."
    - |
      ```bash run
      docker rm upload
      docker run --name upload --pids-limit 100 -v ./photos:/srv:ro busybox sh /srv/upload.sh
      ```

back:
  goal: let the gallery come back after a crash
  points: 2
  needs: [processes]
  expect:
    - container: { name: gallery, image: busybox, state: running, restart: unless-stopped }
    - script:
        name: a restart by the engine
        reads: true
        run: |
          [ "$(docker inspect -f '{{.RestartCount}}' gallery)" -gt 0 ] && exit
          echo "The gallery has its policy, but the engine has not had to start it again yet. Kill its process: pkill -9 httpd"
          exit 1
  why:
    container.missing: "There is no container called gallery yet. Start it: `docker run -d --name gallery --restart unless-stopped busybox httpd -f -p 80`"
    container.other-name: "No container is called gallery yet. Start it with the line from the text, with --name gallery."
    container.wrong-restart: "The gallery runs, but with another restart policy. Change it with docker update --restart unless-stopped gallery"
  observe:
    restarted: { prints: ["Up ... gallery", "restarts: 1"], within: 60 }
  accepts:
    - name: the policy set afterwards
      run:
        - "docker run -d --name gallery busybox httpd -f -p 80"
        - "docker update --restart unless-stopped gallery"
        - "until pkill -9 httpd; do sleep 1; done"
        - "until docker inspect -f '{{.RestartCount}} {{.State.Status}}' gallery | grep '^[1-9].* running'; do sleep 1; done"
  wrong:
    - name: a restart by hand instead of a crash
      run: ["docker run -d --name gallery --restart unless-stopped busybox httpd -f -p 80", "docker restart -t 0 gallery"]
      code: script.failed
      undo: ["docker rm -f gallery"]
  hints:
    - "Start the gallery with a policy, then let it crash."
    - "The policy is `--restart unless-stopped`. `docker kill` is no crash, because you mean it; use `pkill -9` on the machine, with the name of the process."
    - |
      ```bash run
      docker run -d --name gallery --restart unless-stopped busybox httpd -f -p 80
      pkill -9 httpd
      ```

give-up:
  goal: count the attempts of on-failure:3, and remove the four containers
  points: 1
  needs: [back]
  open: graph
  questions:
    times:
      ask: "With --restart on-failure:3, how many times does the program run in all?"
  expect:
    - event: { type: container, action: start, attributes: { name: stubborn }, count: 4 }
    - container: { name: resize, count: 0 }
    - container: { name: upload, count: 0 }
    - container: { name: gallery, count: 0 }
    - container: { name: stubborn, count: 0 }
    - answer:
        question: times
        number: 4
        explain: "Each run prints one line that begins with resize. Count them in `docker logs stubborn`. Are there fewer than you expected? Then the engine is still waiting for the next attempt."
  why:
    event.never: &attempts "stubborn has not made all its attempts yet. Run it as in the text, and remove it only when the engine has given up."
    event.other: *attempts
    event.too-few: *attempts
  observe:
    attempts:
      prints: "4 resize: loading"
      lacks: "5 resize"
      within: 120
      proves: { times: 4 }
  wrong:
    - name: counts only the restarts
      run: ["#: answer times = 3"]
      code: answer.wrong
  hints:
    - "The log keeps the lines of all attempts."
    - "Count the lines with resize in `docker logs stubborn`, once the container has exited for good. The first run is no restart."
    - |
      ```bash run
      docker rm -f resize upload gallery stubborn
      ```

      For the question: one run and three restarts make 4.
