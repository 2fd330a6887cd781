# The commands that pass each step.

## step: board
docker rm -f ferry-board
docker run -d --name ferry-board -p {{port}}:8000 -v ./timetable:/timetable:ro ferry:1.0 board

## step: kiosk
docker network create ferry
docker network connect ferry ferry-fares
docker rm -f ferry-kiosk-{{pier}}
docker run -d --name ferry-kiosk-{{pier}} --network ferry -e FARES_HOST=ferry-fares ferry:1.0 sleep 365d

## step: bookings
docker rm -f ferry-bookings
docker run -d --name ferry-bookings -v ferry-{{store-full}}-{{volume}}:/data ferry:1.0 sleep 365d
docker exec ferry-bookings book R-{{late}} Lighthouse

## step: horn
docker rm -f ferry-horn
docker run -d --name ferry-horn --restart unless-stopped -e PIER={{pier}} ferry:1.0 horn
