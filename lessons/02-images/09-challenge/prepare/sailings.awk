# Prints a made-up export of about 1 MB: line, pier, time, destination, details.
BEGIN {
    split("Holm Skerry Northness Longsand Westvoe Ayre Torsa", places)
    for (line = 100; line < 600; line++)
        for (pier = 1; pier <= 6; pier++)
            for (trip = 0; trip < 4; trip++)
                printf "%d,%d,%02d:%02d,%s,vessel=car-ferry passengers=240 cars=36 bicycles=yes step-free=yes\n",
                    line, pier, 6 + 4 * trip + line % 3, (line * 7 + pier * 11) % 60, places[(line + pier + trip) % 7 + 1]
}
