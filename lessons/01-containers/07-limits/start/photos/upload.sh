# Stands in for the program that uploads photos: starts a process for each of 50 photos, all at the same time.
i=1
while [ $i -le 50 ]; do
    sleep 5 &
    i=$((i + 1))
done
echo "upload: 50 photos on their way"
wait
