lost:
  goal: add a result, replace the container, and see what is left
  points: 1
  questions:
    left:
      ask: "You replace the container with a new one from the same image. What does the page show?"
      choices:
        - "The heading and the game"
        - "Only the heading"
        - "Nothing: the page is gone too"
  expect:
    - event: { type: container, action: exec_start, attributes: { name: club } }
    - event: { type: container, action: create, attributes: { name: club }, count: 2 }
    - container: { name: club, image: chess, publishes: { 8000: 8000 } }
    - http: { port: 8000, contains: "Chess club" }
    - answer:
        question: left
        accept: "Only the heading"
        explain: "Which of the two came with the image, and which did the old container write? Reload the page."
  why:
    container.missing: "There is no container called club at the moment. Start it: `docker run -d --name club -p 8000:8000 chess`"
    event.never: &update "Add a game to club with `docker exec`. Then update it as Milo did: `docker rm -f club`, and the `docker run` line once more."
    event.other: *update
    event.too-few: *update
  observe:
    first-game: { prints: ["<h1>Chess club: results</h1>", "Ada beat Ben"] }
    game-lost:
      prints: "<h1>Chess club: results</h1>"
      lacks: "Ada beat Ben"
      proves: { left: "Only the heading" }
  wrong:
    - name: the old container kept
      run: ["docker run -d --name club -p 8000:8000 chess", "docker exec club result 'Ada beat Ben'", "#: answer left = Only the heading"]
      code: event.too-few
      undo: ["docker rm -f club"]
  hints:
    - "Start, add a game, remove, start again. Then look at the page."
    - "`docker rm -f club` removes the container. The same `docker run` line as before makes the new one."
    - |
      ```bash run
      docker rm -f club
      docker run -d --name club -p 8000:8000 chess
      ```

      For the question: the heading is in the image, the game was in the old container.

folder:
  goal: mount the folder data, and give the page back to the club
  points: 2
  needs: [lost]
  questions:
    where:
      ask: "The page that came with the image has disappeared. Where is it?"
      choices:
        - "Docker has deleted it"
        - "It was moved to the folder data of the workspace"
        - "Still in the image, hidden behind the mounted folder"
  expect:
    - container: { name: club, image: chess, publishes: { 8000: 8000 }, mounts: { /data: /workspace/data } }
    - http: { port: 8000, contains: "Chess club" }
    - answer:
        question: where
        accept: "Still in the image, hidden behind the mounted folder"
        explain: "An image is read-only: nothing can be deleted from it or moved out of it. So what has come between the image's page and the web server?"
  why:
    container.missing: "There is no container called club at the moment. Start it with the folder: `docker run -d --name club -p 8000:8000 -v ./data:/data chess`"
    http.not-found: "The web server responds, but the folder data has no page in it. Save data/index.html from the text."
  observe:
    not-found: { prints: "404 Not Found" }
    still-in-image:
      prints: "<h1>Chess club: results</h1>"
      proves: { where: "Still in the image, hidden behind the mounted folder" }
    same-file: { run: cat data/index.html, prints: ["results of this season", "Cleo beat Ada"] }
  wrong:
    - name: an empty folder over the page
      run:
        - "docker rm -f club"
        - "docker run -d --name club -p 8000:8000 -v ./data:/data chess"
      code: http.not-found
    - name: a volume called data instead of the folder
      run:
        - "docker rm -f club"
        - "docker run -d --name club -p 8000:8000 -v data:/data chess"
      code: container.volume-for-folder
      undo: ["docker rm -f club", "docker volume rm data"]
  hints:
    - "The container shows what is in the mounted folder. What is in it?"
    - "The web server looks for `index.html` in /data, which is now the folder data of the workspace."
    - "Press Save above the page in the text. For the question: the mounted folder lies over the image's folder and hides it."

volume:
  goal: add a game to the volume results, then replace the container and keep the game
  points: 3
  needs: [folder]
  questions:
    copied:
      ask: "The volume is new and empty. What does the page show?"
      choices:
        - "404 Not Found, as with the folder"
        - "The heading that came with the image"
        - "The page from the folder data"
  expect:
    - container: { name: club, image: chess, publishes: { 8000: 8000 }, mounts: { /data: results } }
    - http: { port: 8000, contains: "<p>" }
    - script:
        name: a game that is older than its container
        reads: true
        run: |
          created=$(docker inspect -f '{{.Created}}' club) || exit 1
          page=$(docker volume inspect -f '{{.Mountpoint}}' results)/index.html
          grep -q '<p>' "$page" || { echo "The volume holds no game yet."; exit 1; }
          [ -z "$(find "$page" -newermt "$created")" ] || { echo "The newest game has not been through an update yet. Remove club, and run a new one with the same volume."; exit 1; }
    - answer:
        question: copied
        accept: "The heading that came with the image"
        explain: "Start the container with the volume, and open the page before you add a game."
  why:
    container.missing: "There is no container called club at the moment. Start it with the volume: `docker run -d --name club -p 8000:8000 -v results:/data chess`"
    http.wrong-text: "The page comes from the volume, but no game is on it. Add one: `docker exec club result \"Ada beat Ben\"`"
  observe:
    heading-copied:
      prints: "<h1>Chess club: results</h1>"
      lacks: ["404", "Cleo"]
      proves: { copied: "The heading that came with the image" }
  accepts:
    - name: a volume made beforehand, and the long option
      run:
        - "docker rm -f club"
        - "docker volume create results"
        - "docker run -d --name club -p 8000:8000 --mount type=volume,source=results,target=/data chess"
        - "docker exec club result 'Ada drew with Ben'"
        - "docker rm -f club"
        - "docker run -d --name club -p 8000:8000 --mount type=volume,source=results,target=/data chess"
        - "#: answer copied = The heading that came with the image"
  wrong:
    - name: a game, but no update after it
      run:
        - "docker rm -f club"
        - "docker run -d --name club -p 8000:8000 -v results:/data chess"
        - "docker exec club result 'Ben beat Cleo'"
      code: script.failed
  hints:
    - "Remove the container, then start it with a volume instead of the folder. Add a game, and do it all once more."
    - "A name without a slash is a volume: `-v results:/data`. After `docker exec club result \"Ada beat Ben\"`, remove the container and start it with the same line."
    - |
      ```bash run
      docker rm -f club
      docker run -d --name club -p 8000:8000 -v results:/data chess
      docker exec club result "Ada beat Ben"
      docker rm -f club
      docker run -d --name club -p 8000:8000 -v results:/data chess
      ```

      For the question: Docker copied the image's page into the new volume.

shared:
  goal: let a second container copy the page from the volume to backup/index.html
  points: 2
  needs: [volume]
  expect:
    - file: { path: backup/index.html }
    - script:
        name: a copy of the page in the volume
        reads: true
        run: |
          page=$(docker volume inspect -f '{{.Mountpoint}}' results)/index.html
          # games added since the copy was made do not spoil it
          grep -qs '<p>' backup/index.html && case $(cat "$page") in "$(cat backup/index.html)"*) exit 0 ;; esac
          echo "backup/index.html must be the page from the volume results, with its games."
          exit 1
    - event: { type: container, action: create }
    - script:
        name: a second container that has mounted the volume
        reads: true
        run: |
          set -- $(docker inspect -f '{{.Id}} {{.Created}}' club)
          docker events --since "$2" --until "$(date +%s.%N)" -f volume=results -f event=mount --format '{{.Actor.Attributes.container}}' | grep -qvx "$1" ||
            { echo "No second container has made the copy yet. Run one that mounts the volume results."; exit 1; }
    - container: { name: club, state: running, mounts: { /data: results } }
  why:
    file.missing: "There is no backup/index.html in the workspace yet. The container that copies it needs both the volume and the folder."
    event.never: &second "No second container has made the copy yet. Run one that mounts the volume results."
    event.earlier: *second
  accepts:
    - name: the mounts of club, and the shell writes the file
      run: ["mkdir backup", "docker run --rm --volumes-from club:ro busybox cat /data/index.html > backup/index.html"]
  wrong:
    - name: a container without the volume, and the page fetched with curl
      run: ["mkdir backup", "docker run --rm busybox cp /data/index.html backup/", "curl -s localhost:8000 > backup/index.html"]
      code: script.failed
      undo: ["rm -r backup"]
    - name: a volume called backup instead of the folder
      run: ["docker run --rm -v results:/from:ro -v backup:/to busybox cp /from/index.html /to"]
      code: file.in-volume
      undo: ["docker volume rm backup"]
    - name: the page from the folder data
      run: ["mkdir backup", "cp data/index.html backup/"]
      code: script.failed
      undo: ["rm -r backup"]
  hints:
    - "One container can have several mounts. Give `-v` twice."
    - "Mount the volume `results` at one path, such as /from, and the folder `./backup` at another. The command after the image's name copies `index.html` from the first to the second."
    - |
      ```bash run
      docker run --rm -v results:/from:ro -v ./backup:/to busybox cp /from/index.html /to
      ```

tidy:
  goal: remove the container and its volume
  points: 1
  needs: [shared]
  open: graph
  questions:
    kept:
      ask: "What does `docker rm -f club` leave behind? Mark everything that is right."
      several: true
      choices:
        - "The image chess"
        - "The volume results"
        - "What the container wrote outside the volume"
  expect:
    - container: { name: club, count: 0 }
    - volume: { name: results, exists: false }
    - answer:
        question: kept
        all: ["The image chess", "The volume results"]
        explain: "Run `docker images` and `docker volume ls` after `docker rm`. And think of the first step."
  observe:
    in-use: { prints: "volume is in use" }
    volume-left: { prints: "local results" }
  wrong:
    - name: expects rm -v to remove a named volume
      run: ["docker rm -fv club"]
      code: volume.still-there
  hints:
    - "First the container, then the volume."
    - "Containers are removed with `docker rm`, volumes with `docker volume rm`. If the volume is still in use, look for the container that made the copy: `docker ps -a`."
    - |
      ```bash run
      docker rm -f club
      docker volume rm results
      ```

      For the question: the image and the volume stay.
