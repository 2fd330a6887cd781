kernel:
  goal: find out which kernel a container runs on
  points: 1
  questions:
    kernel:
      ask: "Which kernel does a container run on?"
      choices:
        - "On its own: the image contains one"
        - "On the kernel of the machine"
        - "On none: it does not need a kernel"
  expect:
    - command:
        ran:
          - "docker run * uname ..."
          - "docker exec * uname ..."
          - "docker run --entrypoint uname"
          - "docker run * cat /proc/version"
          - "docker run * cat /proc/sys/kernel/osrelease"
        wanted: "`uname -r` in a container"
    - answer:
        question: kernel
        accept: "On the kernel of the machine"
        explain: "Compare the two versions that uname -r printed."
  why:
    command.never-ran: "Ask a container for its kernel: `docker run --rm busybox uname -r`"
  observe:
    same:
      run: '[ "$(uname -r)" = "$(docker run --rm busybox uname -r)" ]; echo "difference: $?"'
      prints: "difference: 0"
      proves: { kernel: "On the kernel of the machine" }
  wrong:
    - name: a kernel in the image
      run: ["docker run --rm busybox uname -r", "#: answer kernel = On its own: the image contains one"]
      code: answer.wrong
  hints:
    - "The same program, `uname -r`, runs on the machine and in a container. Run it in both places."
    - "`docker run --rm busybox` and then the program. Compare what it prints with what `uname -r` prints on the machine."
    - |
      ```bash run
      docker run --rm busybox uname -r
      ```

      For the question: both versions are the same, because it is one and the same kernel.

process:
  goal: find the container's process on the machine, and kill it from there
  points: 2
  needs: [kernel]
  questions:
    killed:
      ask: "The machine kills the process httpd with pkill -9. What becomes of the container?"
      choices:
        - "Nothing: the process that was killed is only a copy"
        - "It goes on running, without a program"
        - "It exits, because it was that process"
  expect:
    - container: { name: results, image: busybox, state: exited, exitCode: 137 }
    - script:
        name: a process that was killed from the machine, not by Docker
        reads: true
        run: |
          started=$(docker inspect -f '{{.State.StartedAt}}' results 2>/dev/null) || { echo "Start the container results first."; exit 1; }
          [ -z "$(docker events --since "$started" --until "$(date +%s.%N)" --filter container=results --filter event=kill)" ] ||
            { echo "Docker has sent the signal to results. Start it again with docker start results, and kill its process with pkill -9 httpd."; exit 1; }
    - answer:
        question: killed
        accept: "It exits, because it was that process"
        explain: "Try it, then look at the line of results in `docker ps -a`."
  why:
    container.missing: "There is no container called results yet. If its command is still running, wait for the prompt. Otherwise start it: `docker run -d --name results busybox httpd -f -p 80`"
    container.other-name: "No container is called results yet. Start it with the `docker run` line from the text, with `--name results`."
    container.running: "The container results is running. Kill its process from the machine, with pkill -9 httpd."
    container.wrong-exit-code: "The container results has exited, but not in this way. Start it again with `docker start results`, and kill its process from the machine: `pkill -9 httpd`"
  observe:
    inside:
      prints: ["1 root ... httpd -f -p 80", "root ... ps"]
    outside:
      prints: "root httpd -f -p 80"
    exited:
      prints: "Exited (137) ... results"
      within: 30
      proves: { killed: "It exits, because it was that process" }
  accepts:
    - name: by its number instead of its name
      run:
        - "docker run -d --name results busybox httpd -f -p 80"
        - "kill -9 $(pgrep httpd)"
        - "docker wait results"
        - "#: answer killed = It exits, because it was that process"
  wrong:
    - name: not killed yet
      run:
        - "docker run -d --name results busybox httpd -f -p 80"
        - "#: answer killed = It exits, because it was that process"
      code: container.running
      undo: ["docker rm -f results"]
    - name: killed through Docker
      run:
        - "docker run -d --name results busybox httpd -f -p 80"
        - "docker kill results"
      code: script.failed
      undo: ["docker rm -f results"]
  hints:
    - "First start the container, then look for its process on the machine. `pkill` kills a process by its name."
    - "Use the `docker run` line from the text, then `pkill -9` with the name of the program."
    - |
      ```bash run
      docker run -d --name results busybox httpd -f -p 80
      pkill -9 httpd
      ```

namespaces:
  goal: start results again, and find out what it has to itself
  points: 2
  needs: [process]
  questions:
    own:
      ask: "What does a container have to itself? Mark everything that is right."
      several: true
      choices:
        - "A host name"
        - "A list of processes"
        - "A kernel"
        - "Network ports"
  expect:
    - container: { name: results, state: running }
    - answer:
        question: own
        all: ["A host name", "A list of processes", "Network ports"]
        explain: "Look for uts, pid and net in the list of namespaces, and remember what uname -r said in the first step."
  why:
    container.missing: "There is no container called results any more. Create it again: `docker run -d --name results busybox httpd -f -p 80`"
    container.other-name: "There is no container called results any more. Create it again: `docker run -d --name results busybox httpd -f -p 80`"
  observe:
    namespaces:
      prints: ["NPROCS", "pid 1 ... httpd", "uts 1 ... httpd", "net 1 ... httpd", "mnt 1 ... httpd", "ipc 1 ... httpd", "cgroup 1 ... httpd", "user"]
      lacks: "user ... httpd"
      proves: { own: "A host name | A list of processes | Network ports" }
  hints:
    - "results still exists and only has to be started. Then list its namespaces."
    - "Look for the lines in which NPROCS is 1, and look them up in the table. Is there a namespace for the kernel?"
    - |
      ```bash run
      docker start results
      ```

      For the question: all but the kernel.

memory:
  goal: compare the memory of the machine with that of a container
  points: 1
  needs: [namespaces]
  questions:
    free:
      ask: "free -m in the container: whose memory does it show?"
      choices:
        - "The container's own: a fixed piece"
        - "What httpd uses"
        - "That of the whole machine"
  expect:
    - command: { ran: [docker exec, docker run], prints: Mem, wanted: "`free -m` in a container" }
    - answer:
        question: free
        accept: "That of the whole machine"
        explain: "Compare the column total in the two tables."
  why:
    command.never-ran: "Ask the container how much memory it sees: `docker exec results free -m`"
    command.earlier: "Ask the container how much memory it sees: `docker exec results free -m`"
  observe:
    free:
      prints: "Mem:"
    rss:
      prints: ["PID RSS", "httpd -f -p 80"]
    totals:
      run: '[ "$(grep MemTotal /proc/meminfo)" = "$(docker exec results grep MemTotal /proc/meminfo)" ]; echo "difference: $?"'
      prints: "difference: 0"
      proves: { free: "That of the whole machine" }
    small:
      run: '[ $(ps -C httpd -o rss=) -lt 3000 ] && echo "under $((3)) MB"'
      prints: "under 3 MB"
  hints:
    - "Run the same program in both places, and compare the totals."
    - "`docker exec results` and then the program, `free -m`."
    - |
      ```bash run
      docker exec results free -m
      ```

      For the question: the totals are equal.

second:
  goal: run a second container, members, that also listens on port 80
  points: 1
  needs: [memory]
  open: graph
  expect:
    - container: { name: results, state: running }
    - container: { name: members, image: busybox, state: running, background: true }
    - script:
        name: a server on port 80 in each of the two containers
        reads: true
        run: |
          listens() { cat "/proc/$1/net/tcp" "/proc/$1/net/tcp6" 2>/dev/null | grep -q ':0050 [0:]* 0A '; }
          for name in members results; do
            pid=$(docker inspect -f '{{.State.Pid}}' "$name" 2>/dev/null)
            [ "${pid:-0}" != 0 ] || { echo "No container called $name is running."; exit 1; }
            listens "$pid" || { sleep 2; listens "$pid"; } ||
              { echo "Nothing listens on port 80 in $name. Remove it with docker rm -f $name, and run it again with the web server on that port."; exit 1; }
          done
  why:
    container.missing: "This step needs two containers, results and members, and `docker ps -a` does not list both yet."
    container.exited: "A container has exited. It runs only as long as its process, so httpd must stay in the foreground. Remove the container with `docker rm` and its name, and run it again."
  wrong:
    - name: avoids the conflict with another port
      run: ["docker run -d --name members busybox httpd -f -p 8080"]
      code: script.failed
      undo: ["docker rm -f members"]
  accepts:
    - name: created and started separately, with the default port
      run: ["docker create --name members busybox sh -c 'httpd -f -h /tmp'", "docker start members"]
  hints:
    - "Look at how you started results in the second step. What must be different, and what can stay?"
    - "Two containers cannot have the same name. Image, program and port stay as they are."
    - |
      ```bash run
      docker run -d --name members busybox httpd -f -p 80
      ```

decide:
  goal: decide which wish needs a virtual machine, and clean up
  points: 1
  needs: [second]
  questions:
    wish:
      ask: "Which of these wishes needs a virtual machine?"
      choices:
        - "A program that runs only on Windows, on this Linux server"
        - "A second copy of members, to try things out"
        - "A program that needs another version of Python than the machine has"
  expect:
    - container: { name: results, count: 0 }
    - container: { name: members, count: 0 }
    - answer:
        question: wish
        accept: "A program that runs only on Windows, on this Linux server"
        explain: "A container brings its own files, programs and libraries. Which of the wishes needs something that the image cannot bring?"
  observe:
    removed:
      prints: [results, members]
      lacks: Error
  hints:
    - "A container shares one thing with its machine. Which wish cannot live with that?"
    - "Python is a program with files, and an image can bring those. Windows programs need another kernel."
    - |
      Remove both:

      ```bash run
      docker rm -f results members
      ```

      For the question: the program for Windows.
