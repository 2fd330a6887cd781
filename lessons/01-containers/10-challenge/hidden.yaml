board:
  expect:
    - script:
        name: a board that shows a new departure without a restart
        reads: false
        timeout: 90
        run: |
          file=timetable/departures.txt
          size=$(stat -L -c %s $file) || exit
          departure="23:59  Isle-$(date +%s%N)"
          echo "$departure" >> $file
          page=$(curl -s -m 60 http://127.0.0.1:{{port}}/)
          truncate -s "$size" $file
          echo "$page" | grep -qF "$departure" || { echo "The board misses a departure that was added to the timetable."; exit 1; }
  wrong:
    - name: the right mount, but a program that reads a copy
      run:
        - "docker rm -f ferry-board"
        - "docker run -d --name ferry-board -p {{port}}:8000 -v ./timetable:/timetable ferry:1.0 sh -c 'cp -r /timetable /copy; sed -i s/timetable/copy/ /www/board/cgi-bin/index.cgi; board'"
      code: script.failed

kiosk:
  expect:
    - script:
        name: a ticket from the original program sell
        reads: false
        timeout: 90
        texts: { sell: sell }
        run: |
          ticket=$(docker exec ferry-kiosk-{{pier}} sh -c "$sell")
          [ "$ticket" = "Ticket: 4.50 (price from $(docker inspect -f '{{.Config.Hostname}}' ferry-fares))" ] ||
            { echo "The original program sell gets no price from ferry-fares."; exit 1; }
  wrong:
    - name: another sell, earlier on the PATH, with a fixed ticket
      run:
        - printf '#!/bin/sh\necho "Ticket:%s4.50 (price from %s)"\n' ' ' $(docker exec ferry-fares hostname) > /tmp/sell; chmod +x /tmp/sell
        - "docker rm -f ferry-kiosk-{{pier}}"
        - "docker run -d --name ferry-kiosk-{{pier}} --network none -v /tmp/sell:/usr/local/bin/sell ferry:1.0 sleep 365d"
      code: script.failed

bookings:
  expect:
    - script:
        name: all 25 bookings in a new container with the same mounts
        reads: false
        timeout: 90
        run: |
          list=$(docker run --rm --network none --volumes-from ferry-bookings:ro ferry:1.0 cat /data/bookings.txt)
          for number in $(seq {{first}} $(({{first}} + 23))) {{late}}; do
            case $list in *"R-$number"*) ;; *) echo "After an update, the booking R-$number is gone."; exit 1 ;; esac
          done
  wrong:
    - name: a volume that only links to the container's own layer
      run:
        - "docker rm -f ferry-bookings"
        - "docker run -d --name ferry-bookings -v ferry-{{store-full}}-{{volume}}:/old -v links:/data ferry:1.0 sleep 365d"
        - "docker exec ferry-bookings sh -c 'cp /old/bookings.txt /tmp; ln -s /tmp/bookings.txt /data; book R-{{late}} Lighthouse'"
      code: script.failed
