refused:
  goal: try to push the greeting, and find out why Docker Hub refuses it
  points: 1
  questions:
    denied:
      ask: "Why was the push refused?"
      choices:
        login: "You aren't logged in as harbourfair"
        exists: "The image is already on Docker Hub"
        renamed: "The image belongs to someone else, so it can't be renamed"
        offline: "Docker Hub can't be reached"
      formerly:
        login: ["Docker does not know that you are harbourfair"]
        exists: ["The image exists on Docker Hub already"]
        renamed: ["The image belongs to somebody else, so it cannot be renamed"]
        offline: ["Docker Hub cannot be reached"]
      review:
        ask: "On a freshly installed computer, you build harbourfair/speech:1.0 for your own Docker Hub account, harbourfair. `docker push` reports that access is denied. Why?"
        explain: "The registry responded, so it can be reached. Pushing needs `docker login` with an account that may write to the repository."
  expect:
    - image: { ref: "harbourfair/greeting:1.0" }
    - command: { ran: "docker push *harbourfair/greeting*", code: any, prints: denied, wanted: "a push of harbourfair/greeting:1.0 while you are not logged in" }
    - answer:
        question: denied
        accept: login
        explain: "The registry did respond: it denied access. Which account owns the repository, and have you shown that it's yours?"
  observe:
    two-names:
      prints: ["harbourfair/greeting 1.0", "hello-world latest"]
    denied:
      prints: "denied: requested access to the resource is denied"
      proves: { denied: login }
  wrong:
    - name: takes the refusal for a broken connection
      run: ["#: answer denied = offline"]
      code: answer.wrong
  hints:
    - "A repository belongs to an account. How would the registry know that this one is yours?"
    - "Tag the image, push it, and read the last line. If `docker tag` can't find hello-world, run `docker pull hello-world` first."
    - |
      ```bash run
      docker tag hello-world harbourfair/greeting:1.0
      docker push harbourfair/greeting:1.0
      ```

      For the question: you aren't logged in, so you have no write access to harbourfair's repositories.

login:
  goal: log in as harbourfair, and push the greeting
  points: 2
  needs: [refused]
  expect:
    - event: { type: image, action: push }
    - command:
        ran: ["docker push *harbourfair/greeting:1.0", "docker push --all-tags *harbourfair/greeting"]
        wanted: "`docker push harbourfair/greeting:1.0`"
  why:
    event.never: "Docker Hub hasn't accepted a push yet. Log in as harbourfair, then push harbourfair/greeting:1.0 again."
  observe:
    logged-in:
      prints: "Login Succeeded"
    digest:
      prints: "1.0: digest: sha256:"
  wrong:
    - name: logs in with another account
      run: ["echo tin-whistle | docker login -u tarik --password-stdin", "docker push harbourfair/greeting:1.0 2>&1 | tail -n 1"]
      code: event.never
      undo: ["docker logout"]
  accepts:
    - name: the password after -p, which Docker warns about
      run: ["docker login -u harbourfair -p tin-whistle", "sudo docker image push -a docker.io/harbourfair/greeting"]
  hints:
    - "The registry accepts a push only from someone who may write to the repository."
    - "`docker login -u` takes the account's name. If the password is rejected, the account already exists, with the password from its first login."
    - |
      ```bash run
      echo tin-whistle | docker login -u harbourfair --password-stdin
      docker push harbourfair/greeting:1.0
      ```

pull:
  goal: remove the image, and run it from Docker Hub
  points: 2
  needs: [login]
  expect:
    - event: { type: image, action: untag }
    - event: { type: image, action: pull, attributes: { name: "harbourfair/greeting:1.0" } }
    - event: { type: container, action: start, attributes: { image: "harbourfair/greeting:1.0" } }
  why:
    event.never: "Remove the image with `docker rmi harbourfair/greeting:1.0 hello-world`. Then run harbourfair/greeting:1.0, so that it has to come from Docker Hub."
    event.other: "Remove the image with `docker rmi harbourfair/greeting:1.0 hello-world`. Then run harbourfair/greeting:1.0, so that it has to come from Docker Hub."
  observe:
    removed:
      prints: ["Untagged: harbourfair/greeting:1.0", "Deleted: sha256:"]
    pulled:
      prints: ["Unable to find image 'harbourfair/greeting:1.0' locally", "Downloaded newer image", "Hello"]
    found:
      prints: harbourfair/greeting
  wrong:
    - name: pulls an image that is still there
      run: ["docker pull harbourfair/greeting:1.0"]
      code: event.never
  hints:
    - "`docker run` pulls an image only if it isn't already on this machine."
    - "Remove both of the image's names with `docker rmi`, and then run it. If a container is still using the image, find it with `docker ps -a` and remove it first."
    - |
      ```bash run
      docker rmi harbourfair/greeting:1.0 hello-world
      docker run --rm harbourfair/greeting:1.0
      ```

private:
  goal: run a container named registry on port 5000, and push speech with the tag 1.0 to it
  points: 3
  needs: [pull]
  expect:
    - container: { name: registry, state: running, publishes: { 5000: 5000 } }
    - http: { port: 5000, path: /v2/speech/tags/list, contains: '"1.0"' }
  why:
    http.not-found: "The registry is running, but has no repository called speech. Tag an image with a name that starts with the registry's address, and push that name."
  observe:
    catalog:
      prints: '{"repositories":["speech"]}'
    volume:
      run: "docker inspect -f '{{range .Mounts}}{{.Type}} {{.Destination}}{{end}}' registry"
      prints: "volume /var/lib/registry"
  wrong:
    - name: names the image, but does not push it
      run: ["docker run -d -p 5000:5000 --name registry registry:2", "docker tag harbourfair/greeting:1.0 localhost:5000/speech:1.0"]
      code: http.not-found
      undo: ["docker rm -fv registry", "docker rmi localhost:5000/speech:1.0"]
  accepts:
    - name: a named volume, and an image built under the registry's name
      run:
        - "docker run -d --name registry -p 127.0.0.1:5000:5000 -v speeches:/var/lib/registry registry:2"
        - "echo 'FROM harbourfair/greeting:1.0' | docker build -t localhost:5000/speech:1.0 -"
        - "docker image push localhost:5000/speech:1.0"
  hints:
    - "Start the registry, give the image a name that begins with the registry's address, and push that name."
    - "The address is `localhost:5000`. `docker tag` takes the old name first, then the new one."
    - |
      ```bash run
      docker run -d -p 127.0.0.1:5000:5000 --name registry registry:2
      docker tag harbourfair/greeting:1.0 localhost:5000/speech:1.0
      docker push localhost:5000/speech:1.0
      ```

friday:
  goal: remove the speech and pull it from your registry, then log out and remove the registry
  points: 2
  needs: [private]
  questions:
    asked:
      ask: "Which registry will `docker pull speech:1.0` contact?"
      choices:
        local: "The one on port 5000"
        hub: "Docker Hub"
        both: "First one, then the other"
        none: "Neither, because the image is already on this machine"
      formerly:
        none: ["None: the image was not on this machine"]
      review:
        ask: "You run a registry on localhost:5000, and have an image speech:1.0 on your machine. Which registry does `docker pull speech:1.0` contact?"
        explain: "The registry's address is part of an image's name, and a name without one means Docker Hub. `docker pull` contacts the registry even if the image is already there."
  expect:
    - event: { type: image, action: untag }
    - event: { type: image, action: pull, attributes: { name: "localhost:5000/speech:1.0" } }
    - answer:
        question: asked
        accept: hub
        explain: "Does speech:1.0 begin with a registry's address? Look at the table of names to see what Docker does when there isn't one."
    - script:
        name: no login for Docker Hub on this machine
        reads: true
        run: |
          ! grep -qs docker.io /root/.docker/config.json || { echo 'Docker still has your password for Docker Hub. Log out with `docker logout`.'; exit 1; }
    - container: { name: registry, count: 0 }
  why:
    event.never: "Remove localhost:5000/speech:1.0 with `docker rmi`, and pull it again while the registry is running."
    event.other: "Remove localhost:5000/speech:1.0 with `docker rmi`, and pull it again while the registry is running."
  observe:
    back:
      prints: "Downloaded newer image for localhost:5000/speech:1.0"
    hub:
      prints: ["repository speech not found", "speech:1.0 is not in this sandbox"]
      lacks: "localhost:5000"
      proves: { asked: hub }
    tidy:
      prints: "Removing login credentials"
  wrong:
    - name: logs out of the wrong registry
      run: ["docker logout localhost:5000", "#: answer asked = hub"]
      code: script.failed
    - name: thinks that Docker tries all registries
      run: ["#: answer asked = both"]
      code: answer.wrong
  hints:
    - "Only the name decides which registry Docker contacts."
    - "Remove and pull the full name while the registry is still running. Then run `docker logout`, and remove the registry's container."
    - |
      ```bash run
      docker rmi localhost:5000/speech:1.0
      docker pull localhost:5000/speech:1.0
      docker logout
      docker rm -f registry
      ```

      For the question: Docker Hub, because the name doesn't begin with a registry's address.
