# The notebook's program: cuts the text into tasks, gives them to the master, waits, and shows the result.
ask() { wget -q -T 5 -O - "$@"; }
address="http://$MASTER/cgi-bin/master"

ask "$address/clear"
began=$(date +%s)
number=0
while read -r line; do
    number=$((number + 1))
    echo "$line" > /tmp/part
    ask --post-file /tmp/part "$address/submit?task$number"
done < /srv/text.txt
echo "notebook: $number tasks are with the master"

until [ "$(ask "$address/open")" = 0 ]; do sleep 1; done
echo "notebook: done after $(($(date +%s) - began)) seconds"
ask "$address/result" > /tmp/counts
{
    echo "$(awk '{ sum += $1 } END { print sum }' /tmp/counts) words. The most frequent ones:"
    head -n 5 /tmp/counts
} | tee /tmp/result # the notebook's page shows this file
