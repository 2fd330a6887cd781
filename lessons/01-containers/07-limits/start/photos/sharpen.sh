# Stands in for the program that sharpens photos: keeps the CPU busy for a moment.
i=0
while [ $i -lt 10000 ]; do i=$((i + 1)); done
echo "sharpen: done"
