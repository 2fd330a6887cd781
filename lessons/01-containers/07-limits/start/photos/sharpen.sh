# Stands in for the program that sharpens photos: uses one second of CPU time, however fast the computer is.
used=0
while [ $used -lt 100 ]; do
    # the kernel counts a process's CPU time in hundredths of a second
    read -r _ _ _ _ _ _ _ _ _ _ _ _ _ user system _ </proc/self/stat
    used=$((user + system))
done
echo "sharpen: done"
