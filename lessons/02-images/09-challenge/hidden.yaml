configure:
  expect:
    - script:
        name: a third pier, a season in words, and a process that is not root's
        scratch: files
        timeout: 240
        helpers: checks.sh
        texts: { compile: compile.sh, departures: departures.sh, sailings: sailings.awk }
        run: |
          renew_files
          echo 'grep ^Uid: /proc/self/status' >> app/departures.sh
          build --build-arg "SEASON=winter-$probe"
          print_board "$SCRATCH" $((other_pier % 6 + 1))
          shows "Season winter-$probe" || fail_with_board "The board does not show the season that the build was given."
          echo "$board" | grep -q '^Uid:.[1-9]' || fail_with_board "The program runs as root."
  wrong:
    - name: root, with another user printed on the board
      run:
        - "#: save configure.Dockerfile as Dockerfile"
        - sed -i "s|^USER.*|RUN sed -i 's/id -u/echo 1000/' app/departures.sh|" Dockerfile
      code: script.failed

cache:
  expect:
    - script:
        name: the edition that compile.sh made
        scratch: files
        timeout: 240
        helpers: checks.sh
        texts: { compile: compile.sh, departures: departures.sh, sailings: sailings.awk }
        run: |
          renew_files
          sed -i "s/edition .*/edition $probe\"/" compile.sh
          build
          print_new_board
          shows "edition $probe" || fail_with_board "The board does not show the edition that compile.sh made."
  wrong:
    - name: the edition overwritten during the build
      run:
        - "#: save shrink.Dockerfile as Dockerfile"
        - sed -i "s,> timetable.txt,| sed 's/edition .*/edition 1/' &," Dockerfile
      code: script.failed
