hello:
  goal: run a container from the image hello-world
  points: 1
  expect:
    - command: { prints: "Hello from Docker!", wanted: "a run of the image hello-world" }
    - event: { type: container, action: start }
  why:
    command.never-ran: &greeting "No container has printed its greeting yet. Run `docker run hello-world` in the terminal."
    event.never: *greeting
  wrong:
    - name: creates the container without starting it
      run: ["docker create hello-world"]
      code: command.never-ran
  accepts:
    - name: the long form, with a tag
      run: ["docker container run --rm hello-world:latest"]
  hints:
    - "One command creates a container from an image and starts it."
    - "Type `docker run` and the image's name, with a hyphen between the two words. Then press Enter."
    - |
      ```bash run
      docker run hello-world
      ```

      No command follows the image's name, so Docker starts the image's default program.

shell:
  goal: open a shell in a container called explore, and create /note.txt there
  points: 1
  needs: [hello]
  mode: edge
  expect:
    - container: { name: explore, image: "debian:trixie-slim" }
    - script:
        name: an interactive container with the file /note.txt
        reads: true
        run: |
          mode=$(docker inspect -f '{{.Config.OpenStdin}} {{.Config.Tty}}' explore 2>/dev/null) || { echo "There's no container called explore yet."; exit 1; }
          [ "$mode" = "true true" ] || { echo 'explore was started without `-it`. Remove it with `docker rm -f explore`, and run it again with those options.'; exit 1; }
          docker diff explore | grep -qx 'A /note.txt' && exit 0
          if [ "$(docker inspect -f '{{.State.Running}}' explore)" = true ]
          then echo 'explore has no file /note.txt yet. Type `touch /note.txt` at the prompt inside the container.'
          else echo 'explore has stopped, and has no file /note.txt. Reopen its shell with `docker start -i explore`, and type `touch /note.txt` there.'
          fi
          exit 1
  observe:
    running:
      first:
        - "until docker exec explore touch /note.txt 2>/dev/null; do sleep 1; done"
      lacks: hello-world
  wrong:
    - name: a shell without a terminal
      run: ["docker run --name explore debian:trixie-slim bash"]
      code: script.failed
      undo: ["docker rm explore"]
    - name: creates the file on the host
      run: ["docker run -dit --name explore debian:trixie-slim bash", "touch /note.txt"]
      code: script.failed
      undo: ["docker rm -f explore", "rm /note.txt"]
  accepts:
    - name: the long options, and the file from a second command
      run: ["docker run --detach --interactive --tty --name explore debian:trixie-slim", "docker exec explore sh -c 'echo hello > /note.txt'"]
  hints:
    - "The prompt tells you where you are. Inside the container, it begins with `root@` and the container's ID."
    - "Run the `docker run -it` command, wait for the new prompt, and type `touch /note.txt` in that same terminal. If Docker says that the name is in use, remove the earlier container with `docker rm -f explore`."
    - |
      This starts over. With `-c`, the shell runs the command in quotes instead of waiting for you to type it, and then exits:

      ```bash run terminal=1
      docker rm -f explore
      docker run -it --name explore debian:trixie-slim bash -c 'touch /note.txt'
      ```

fresh:
  goal: find out whether a second container has the file
  points: 1
  needs: [shell]
  questions:
    note:
      ask: "Will the new container have the file /note.txt?"
      choices:
        saved: "Yes, because the file was saved in the image"
        shared: "Yes, because containers from one image share their changes"
        own: "No, because the file belongs to the first container"
      review:
        ask: "You create /note.txt in a container, and then start a second container from the same image. Does the second one have the file?"
        explain: "An image is read-only. Each container writes to a layer of its own, which no other container sees."
  expect:
    - command: { ran: "docker run debian:trixie-slim ...", code: any, wanted: "a second container from debian:trixie-slim that looks for the file" }
    - answer:
        question: note
        accept: own
        explain: "An image is read-only, and each container is isolated from the others. Run the command and see what `ls` finds."
  why:
    command.never-ran: &second "You haven't started a second container yet. Run `docker run debian:trixie-slim ls /note.txt`."
    command.earlier: *second
  observe:
    no-note:
      first: ["docker kill explore"]
      prints: "No such file"
      proves: { note: own }
  wrong:
    - name: believes that the image has changed
      run: ["docker run debian:trixie-slim ls /note.txt", "#: answer note = saved"]
      code: answer.wrong
  accepts:
    - name: lists the whole folder
      run: ["docker run --rm debian:trixie-slim ls /", "#: answer note = own"]
  hints:
    - "A new container gets its files from the image. Can a container change its image?"
    - "Run the command at the host's prompt, not inside `explore`. If `ls` can't find a file, it prints an error."
    - |
      ```bash run terminal=1
      docker run debian:trixie-slim ls /note.txt
      ```

      The file isn't there. It belongs to `explore`, and the image hasn't changed.

python:
  goal: print Python's version from a container
  points: 1
  needs: [fresh]
  expect:
    - command: { ran: "docker run python:3.13-slim ...", prints: "Python 3.13", wanted: "`python --version` in a container from python:3.13-slim" }
  wrong:
    - name: an image without Python
      run: ["docker run debian:trixie-slim python --version"]
      code: command.almost
  accepts:
    - name: the short option, in a container that's removed afterwards
      run: ["docker container run --rm -it python:3.13-slim python3 -V"]
  hints:
    - "It's the same pattern as in the last step, with a different image and a different command."
    - "After `docker run` comes the image, `python:3.13-slim`, and then the command, `python --version`."
    - |
      ```bash run terminal=1
      docker run python:3.13-slim python --version
      ```

      The word `python` appears twice: first in the image's name, and then as the program to start.

eras:
  goal: compare ten virtual machines with ten containers
  points: 1
  needs: [python]
  questions:
    ten:
      ask: "You move ten applications from ten Linux VMs into ten containers on one Linux host. What do you no longer need ten of?"
      choices:
        kernels: "Running kernels"
        programs: "Running applications"
        servers: "Physical servers, since each VM needed its own"
        hypervisors: "Hypervisors, since each VM needed its own"
      review:
        explain: "Each VM boots its own kernel, while all containers on a host share the host's. One server and one hypervisor were enough for the ten VMs."
  expect:
    - answer:
        question: ten
        accept: kernels
        explain: "One hypervisor on one server can run many VMs. In the diagram, what does each VM contain that a container doesn't?"
  wrong:
    - name: a hypervisor for each VM
      run: ["#: answer ten = hypervisors"]
      code: answer.wrong
  hints:
    - "Compare what's inside the dashed lines in the diagram's second and third stacks."
    - "Look for something that appears once per VM, but only once for all the containers."
    - "Running kernels. Each VM boots its own, whereas all ten containers share the host's."

practice:
  goal: match the terms to two situations
  points: 1
  needs: [eras]
  questions:
    standard:
      ask: "You built an image with Docker. Your company's Kubernetes cluster doesn't have Docker installed. Why can it still run the image?"
      choices:
        oci: "Both follow the OCI's standards"
        inside: "Every image contains a copy of Docker"
        vm: "Kubernetes converts the image into a virtual machine"
      review:
        explain: "The Open Container Initiative specifies the image format and how to run it, so any conforming runtime can run an image that Docker built."
    split:
      ask: "A shop splits its one large program into separate catalogue, payment and search programs, which talk over the network. What is that architecture called?"
      choices: { microservices: "Microservices", serverless: "Serverless", devops: "DevOps", monolith: "A monolith" }
      review:
        explain: "Microservices are small programs that are deployed separately and talk over the network. DevOps is about how teams work, and serverless about who manages the servers."
  expect:
    - answer:
        question: standard
        accept: oci
        explain: "An image holds only an application, its files and its settings. What lets tools from different makers agree on how to read it?"
    - answer:
        question: split
        accept: microservices
        explain: "One of these terms is about how teams work, and one is about who manages the servers. Which describes an application made of small parts?"
  wrong:
    - name: confuses the structure with the hosting
      run: ["#: answer standard = oci", "#: answer split = serverless"]
      code: answer.wrong
  hints:
    - "Each of the four terms answers a different question: how people work, how an application is divided, who runs the servers, and how tools stay compatible."
    - "The first situation is about compatibility between tools. The second is about how the application is divided."
    - "The image runs because both tools follow the OCI's standards. Small services that are deployed separately and talk over a network are microservices."
