name:
  goal: let the till ask for the kitchen by name, and find out why that fails
  points: 1
  questions:
    missing:
      ask: "The till reaches the kitchen by its address, but not by its name. What is wrong?"
      choices:
        - "The kitchen's web server does not run"
        - "Port 8000 is closed"
        - "Nobody tells the till which address the name has"
  expect:
    - container: { name: kitchen, state: running }
    - container: { name: till, state: running }
    - command: { prints: "bad address 'kitchen", wanted: "a request from the till to the name kitchen, which fails" }
    - answer:
        question: missing
        accept: "Nobody tells the till which address the name has"
        explain: "With the address the menu came. So the server runs, and the port is open. What was different the first time?"
  why:
    container.missing: "kitchen and till must both exist, and `docker ps -a` does not list both yet. Start the one that is missing, with its `docker run` line from the text."
  observe:
    by-name: { prints: "bad address 'kitchen" }
    by-address: { prints: "pea soup" }
  hints:
    - "Start both containers, then compare the two ways to ask: by name and by address."
    - "Run the three blocks of the text one after the other. The first request fails, the second works."
    - "Run the blocks of the text. For the question: nobody tells the till which address the name has."

network:
  goal: bring both into the network cafe, so that the till reaches the kitchen by name
  points: 2
  needs: [name]
  open: graph
  questions:
    half:
      ask: "kitchen is in the network cafe, till is not. Does the till find it by name?"
      choices:
        - "Yes: the kitchen has a name now"
        - "No: the name works only inside the network"
        - "Yes, but more slowly"
  expect:
    - network: { name: cafe, containers: [kitchen, till] }
    - script:
        name: the menu, fetched by the till from the name kitchen
        reads: true
        run: |
          docker exec till wget -q -O /dev/null http://kitchen:8000/today.txt || { echo "The till does not get http://kitchen:8000/today.txt yet."; exit 1; }
    - answer:
        question: half
        accept: "No: the name works only inside the network"
        explain: "Try it with only the kitchen in the network."
  observe:
    half-connected:
      prints: "bad address 'kitchen"
      proves: { half: "No: the name works only inside the network" }
    connected: { prints: "pea soup" }
    members: { prints: ['"Containers"', '"Name": "kitchen"', '"Name": "till"'] }
  accepts:
    - name: new containers in the network, instead of connecting the old ones
      run:
        - "docker network create cafe"
        - "docker rm -f kitchen till"
        - "docker run -d --name kitchen --network cafe -v ./menu:/www:ro busybox httpd -f -p 8000 -h /www"
        - "docker run -d --name till --net cafe busybox sleep 1d"
        - "#: answer half = No: the name works only inside the network"
  wrong:
    - name: the till left outside
      run: ["docker network create cafe", "docker network connect cafe kitchen"]
      code: network.not-joined
      undo: ["docker network disconnect cafe kitchen", "docker network rm cafe"]
  hints:
    - "One of the two is still outside."
    - "`docker network connect` takes the network and then the container. It works while the container runs."
    - |
      ```bash run
      docker network connect cafe till
      docker exec till wget -q -O - http://kitchen:8000/today.txt
      ```

publish:
  goal: publish the kitchen's menu on port 8080 of the machine, and leave the radio on
  points: 2
  needs: [network]
  prepare:
    hidden: true
    run:
      - docker inspect radio >/dev/null 2>&1 || docker run -d --name radio -p 8000:80 busybox httpd -f -p 80
  expect:
    - container: { name: kitchen, publishes: { 8080: 8000 }, networks: [cafe] }
    - http: { port: 8080, path: /today.txt, contains: "pea soup" }
    - container: { name: radio, state: running }
  why:
    container.missing: "kitchen and radio must both run. For kitchen, use the `docker run` line from the text with another port of the machine. If you removed the radio, bring it back: `docker run -d --name radio -p 8000:80 busybox httpd -f -p 80`"
    container.port-taken: "The container kitchen could not start, because port 8000 of the machine belongs to the radio. Remove kitchen, and create it again with `-p 8080:8000`."
    http.not-found: "A web server responds, but it has no menu. Mount the folder: -v ./menu:/www:ro"
  observe:
    port-taken: { prints: "port is already allocated" }
    radio: { prints: [":8000->80/tcp ... radio", "Created ... kitchen"] }
  wrong:
    - name: the radio's port
      run:
        - "docker rm -f kitchen"
        - "docker run -d --name kitchen --network cafe -p 8000:8000 -v ./menu:/www:ro busybox httpd -f -p 8000 -h /www"
      code: container.port-taken
    - name: published, but no longer in the till's network
      run:
        - "docker rm -f kitchen"
        - "docker run -d --name kitchen -p 8080:8000 -v ./menu:/www:ro busybox httpd -f -p 8000 -h /www"
      code: container.wrong-network
    - name: a volume called menu instead of the folder
      run:
        - "docker rm -f kitchen"
        - "docker run -d --name kitchen --network cafe -p 8080:8000 -v menu:/www:ro busybox httpd -f -p 8000 -h /www"
      code: http.volume-for-folder
      undo: ["docker rm -f kitchen", "docker volume rm menu"]
  hints:
    - "Two containers cannot have the same port of the machine. Which of the two numbers after `-p` is that?"
    - "Remove the container that never started with `docker rm -f kitchen`. Then use the same `docker run` line with `-p 8080:8000`."
    - |
      ```bash run
      docker rm -f kitchen
      docker run -d --name kitchen --network cafe -p 8080:8000 -v ./menu:/www:ro busybox httpd -f -p 8000 -h /www
      ```

listen:
  goal: run Jonas's server in the container menu, and make it reachable on port 8081
  points: 2
  needs: [publish]
  expect:
    - container: { name: menu, publishes: { 8081: 8000 }, networks: [cafe] }
    - http: { port: 8081, path: /today.txt, contains: "pea soup" }
    # what to do about http.only-inside: the script may be right already, and only the running server old
    - script:
        name: Jonas's server, listening for the guests
        reads: true
        run: |
          started=$(docker inspect -f '{{.State.Pid}} {{.Path}} {{.Args}}' menu) || exit 1
          case $started in *serve.sh*) ;; *) echo "The container menu does not run Jonas's script. Its command must be sh /www/serve.sh."; exit 1 ;; esac
          grep -q ': 0100007F:1F40 [0-9A-F:]* 0A ' "/proc/${started%% *}/net/tcp" || exit 0    # 127.0.0.1:8000, listening
          if grep -q '^[^#]*127\.0\.0\.1' menu/serve.sh
          then echo 'menu/serve.sh tells the server on which address to listen. Change it there, and save the file.'
          else echo 'You have changed menu/serve.sh, but the running server still has the old address. Restart the container.'
          fi
          exit 1
  why:
    container.missing: "There is no container called menu yet. Run one with the settings that the text lists."
    http.only-inside: "The running server listens on 127.0.0.1, where only the container itself reaches it."
  accepts:
    - name: no address at all, and a restart
      run:
        - 'docker run -d --name menu -p 8081:8000 --mount type=bind,src="$PWD/menu",dst=/www -w /www busybox sh serve.sh'
        - "docker network connect cafe menu"
        - "sed -i 's/127.0.0.1://' menu/serve.sh"
        - "docker restart -t 1 menu"
  wrong:
    - name: another server in place of Jonas's
      run: ["docker run -d --name menu --network cafe -p 8081:8000 -v ./menu:/www:ro busybox httpd -f -p 8000 -h /www"]
      code: script.failed
      undo: ["docker rm -f menu"]
    - name: listens only to itself
      run: ["docker run -d --name menu --network cafe -p 8081:8000 -v ./menu:/www:ro busybox sh /www/serve.sh"]
      code: http.only-inside
      undo: ["docker rm -f menu"]
    - name: changed the script, but did not restart the container
      run:
        - "docker run -d --name menu --network cafe -p 8081:8000 -v ./menu:/www:ro busybox sh /www/serve.sh"
        - "until docker exec menu wget -q -O - http://127.0.0.1:8000/today.txt; do sleep 1; done"
        - "#: save menu/serve.sh"
      code: script.failed
      undo: ["docker rm -f menu", "sed -i s/0.0.0.0/127.0.0.1/ menu/serve.sh"]
  hints:
    - "The last `docker run` line for the kitchen has all the options that you need. When the container runs, read `menu/serve.sh`: on which address does the server listen?"
    - "In `menu/serve.sh`, replace `127.0.0.1` with `0.0.0.0` and save the file. A server that is already running keeps the old address, so restart or replace its container."
    - |
      Change the line in `menu/serve.sh`, and save:

      ```bash copy
      exec httpd -f -p 0.0.0.0:8000 -h /www
      ```

      Then start a new container:

      ```bash run
      docker rm -f menu
      docker run -d --name menu --network cafe -p 8081:8000 -v ./menu:/www:ro busybox sh /www/serve.sh
      ```

tidy:
  goal: remove the network cafe, the containers in it, and the radio
  points: 1
  needs: [listen]
  expect:
    - network: { name: cafe, exists: false }
    - container: { name: kitchen, count: 0 }
    - container: { name: till, count: 0 }
    - container: { name: menu, count: 0 }
    - container: { name: radio, count: 0 }
  observe:
    endpoints: { prints: "has active endpoints" }
  wrong:
    - name: stopped the containers instead of removing them
      run: ["docker kill kitchen till menu", "docker network rm cafe"]
      code: container.still-there
      undo: ["docker network create cafe"]
  hints:
    - "A network goes only when nobody is in it."
    - "`docker rm -f` takes several names at once: kitchen, till and menu. Then `docker network rm`."
    - |
      ```bash run
      docker rm -f kitchen till menu radio
      docker network rm cafe
      ```
