root:
  goal: BusyBox's files in /srv/box, and a look at the processes from there
  points: 1
  questions:
    sees:
      ask: "Which processes does `ps` list in the chroot?"
      choices: { own: "Only those in the chroot", all: "All of the host's", none: "None: the folder has no processes" }
      review:
        ask: "You run a shell with `chroot` and no other isolation, and mount /proc there. Which processes does `ps` list?"
        explain: "chroot changes only where paths begin. Hiding processes takes a PID namespace."
  expect:
    - script:
        name: a root folder in /srv/box
        reads: true
        helpers: checks.sh
        run: |
          [ -x /srv/box/bin/busybox ] || fail "/srv/box doesn't have BusyBox's files yet. Run this step's first block."
          [ -f /srv/box/site/index.html ] && [ -f /srv/box/hog.sh ] || fail "Copy site and hog.sh into /srv/box."
    - answer: { question: sees, accept: all, explain: "chroot changes the meaning of paths. Does the kernel's list of processes depend on a path?" }
  observe:
    files: { prints: [bin, site], lacks: workspace }
    shared: { prints: dockerd, proves: { sees: all } }
  hints:
    - "Run the three blocks in order. The last one searches the list for Docker's daemon."
    - "If the name `donor` is taken, remove that container with `docker rm donor`, and run the first block again."
    - "`ps` lists all of the host's processes, because nothing has hidden them."

namespaces:
  goal: a web server in namespaces of its own
  points: 2
  needs: [root]
  questions:
    number:
      ask: "Which process number does the server have inside its namespace?"
      review:
        ask: "Which process number does the first process in a new PID namespace have there?"
        explain: "Each PID namespace counts from 1. The process has another number on the host."
  expect:
    - script: { name: a server in its own namespaces, reads: true, helpers: checks.sh, run: server }
    - answer: { question: number, number: 1, explain: "It's the first process in a namespace that has numbers of its own." }
  observe:
    first: { prints: "1 httpd", lacks: dockerd, proves: { number: "1" } }
  wrong:
    - name: only a root folder
      run: ["setsid -f chroot /srv/box httpd -f -h /site >/dev/null 2>&1; sleep 2", "#: answer number = 1"]
      code: script.failed
      undo: ["pkill -9 -fx 'httpd -f -h /site'; sleep 1"]
  hints:
    - "Start the server with the first block, and list the processes in its namespace with the second."
    - "In a new terminal, set the variable again: `box=$(pgrep -ofx 'httpd -f -h /site')`."
    - "The server is process 1 there."

network:
  goal: the box's page at 10.77.0.2
  points: 2
  needs: [namespaces]
  questions:
    interfaces:
      ask: "Which network interfaces does the new namespace have?"
      choices: { copies: "Copies of the host's", loopback: "Only a loopback interface", bridge: "A loopback interface, and one on Docker's bridge" }
      review:
        ask: "You create a network namespace with `unshare --net`. Which interfaces that could carry traffic does it have?"
        explain: "It starts with only a loopback interface, which is down. Any link to the outside has to be added."
  expect:
    - script:
        name: a link from the host to the box
        reads: true
        helpers: checks.sh
        run: |
          server
          nsenter --target "$box" --net ip -brief address | grep -q 10.77.0.2/ || fail "The box has no interface with the address 10.77.0.2 yet."
          curl -fs -m 10 -o /dev/null 10.77.0.2 || fail "10.77.0.2 doesn't respond. Does the host's end have its address, and are both ends up?"
    - answer: { question: interfaces, accept: loopback, explain: "Docker doesn't know about this namespace, and the kernel copies no interfaces." }
  observe:
    alone: { prints: "lo ... DOWN", lacks: [docker0, eth0], proves: { interfaces: loopback } }
    page: { prints: made by hand, within: 20 }
  hints:
    - "Each end of the cable needs an address, and has to be switched on."
    - "To start again, delete the pair with `ip link delete box0`, and repeat the block."
    - "A new network namespace has only a loopback interface."

cgroup:
  goal: the server in a control group, and a process killed for exceeding its limit
  points: 2
  needs: [namespaces]
  questions:
    hog:
      ask: "What happens to hog.sh?"
      choices: { killed: "The kernel kills it", server: "The kernel kills the server", finishes: "It gets its memory" }
      review:
        ask: "A container's process is in a control group with a limit of 16 MB. From a shell on the host, you use nsenter to run a program that needs 32 MB in all of its namespaces. What happens to the program?"
        explain: "A process inherits its control group from its parent, here your shell. Entering namespaces doesn't change that."
  expect:
    - script:
        name: a memory limit that has been enforced
        reads: true
        helpers: checks.sh
        run: |
          server
          group=/sys/fs/cgroup/box
          grep -qsx "$box" $group/cgroup.procs || fail "The server isn't in the control group box yet."
          [ "$(cat $group/memory.max)" = 16777216 ] || fail "The group's memory.max isn't 16M."
          grep -q '^oom_kill [1-9]' $group/memory.events || fail "Nothing in the group has exceeded the limit yet. Run hog.sh from a shell that has joined it."
    - answer: { question: hog, accept: finishes, explain: "Whose child is the script, and which group is that parent in?" }
  observe:
    unlimited: { prints: "hog: I have 32 MB", proves: { hog: finishes } }
    killed: { lacks: "I have 32 MB" }
    counted: { lacks: "oom_kill 0" }
  hints:
    - "A process starts in the control group of its parent."
    - "Run all four blocks. Only the second run of `hog.sh` is in the group."
    - "The first run gets its memory, because `nsenter` joins namespaces but no control group."

runtime:
  goal: box.sh runs any command in a container
  points: 3
  needs: [cgroup]
  expect:
    - script:
        name: a command that is isolated and limited
        reads: false
        timeout: 180
        helpers: checks.sh
        run: |
          [ -f box.sh ] || fail "There is no box.sh."
          # In a namespace, so that a mistake does not rename the host.
          boxed() { timeout -s KILL 40 unshare --uts sh box.sh "$@" 2>&1 < /dev/null; }
          said=$(boxed echo 'two  words')
          [ "$said" = 'two  words' ] || { echo "$said"; fail "sh box.sh echo 'two  words' should print exactly that. Pass the arguments on as \"\$@\"."; }
          [ "$(boxed stat -c %i /)" = "$(stat -c %i /srv/box)" ] || fail "The command's root folder isn't /srv/box."
          [ "$(boxed sh -c 'echo $$')" = 1 ] || fail "The command isn't process 1. It needs a PID namespace, and a shell that starts it there must use exec."
          [ "$(boxed cat /proc/1/comm)" = cat ] || fail "The command has no /proc of its own, so ps doesn't work there."
          [ "$(boxed hostname)" = box ] || fail "The host name in the box isn't box."
          [ "$(unshare --uts sh -c 'hostname outside; sh box.sh true > /dev/null 2>&1; hostname')" = outside ] || fail "box.sh renames the host itself. Set the name inside a UTS namespace."
          [ "$(boxed readlink /proc/1/ns/net)" != "$(readlink /proc/$$/ns/net)" ] || fail "The command shares the host's network."
          # Nested, because background jobs need /dev/null, which the box lacks.
          start() { boxed sh -c 'nest() { if [ $1 = 1 ]; then echo started; else (nest $(($1 - 1)); :); fi; }; nest $0' "$1" | grep -qx started; }
          start 12 || fail "The command can't even start 12 processes. The limit should be 20."
          ! start 25 || fail "The command could start 25 processes. Put it in a control group whose pids.max is 20."
  wrong:
    - name: no control group
      run: ["#: save box.sh", "sed -i /cgroup/d box.sh"]
      code: script.failed
    - name: no UTS namespace
      run: ["#: save box.sh", "sed -i 's/--uts //' box.sh"]
      code: script.failed
    - name: the shell stays process 1
      run: ["#: save box.sh", "sed -i 's/exec \"$@\"/\"$@\"; exit/' box.sh"]
      code: script.failed
  observe:
    capabilities: { prints: a80425fb }
  hints:
    - "The script can move itself into a control group first. Everything that it starts then inherits the group."
    - "Only a command inside the new namespaces can set their host name. Start a shell there, which sets it and then replaces itself with your command: `sh -c 'hostname box; exec \"$@\"' sh \"$@\"`."
    - |
      ```bash save=box.sh
      mkdir -p /sys/fs/cgroup/job
      echo 20 > /sys/fs/cgroup/job/pids.max
      echo $$ > /sys/fs/cgroup/job/cgroup.procs
      exec unshare --pid --fork --mount-proc --uts --ipc --net --root /srv/box \
          sh -c 'hostname box; exec "$@"' sh "$@"
      ```
