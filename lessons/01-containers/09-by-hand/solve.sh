# What a machine types to pass the lesson.

## step: root
mkdir -p /srv/box
docker export "$(docker create --name donor busybox)" | tar -x -C /srv/box
docker rm donor
cp -r site hog.sh /srv/box
#: answer sees = all

## step: namespaces
setsid -f unshare --pid --fork --mount-proc --uts --ipc --net --root /srv/box httpd -f -h /site >/dev/null 2>&1
until box=$(pgrep -ofx 'httpd -f -h /site'); do sleep 1; done
#: answer number = 1

## step: network
box=$(pgrep -ofx 'httpd -f -h /site')
ip link add box0 type veth peer name eth0 netns "$box"
ip address add 10.77.0.1/24 dev box0
ip link set box0 up
nsenter --target "$box" --net ip address add 10.77.0.2/24 dev eth0
nsenter --target "$box" --net ip link set eth0 up
#: answer interfaces = loopback

## step: cgroup
box=$(pgrep -ofx 'httpd -f -h /site')
mkdir /sys/fs/cgroup/box
echo 16M > /sys/fs/cgroup/box/memory.max
echo "$box" > /sys/fs/cgroup/box/cgroup.procs
sh -c "echo \$\$ > /sys/fs/cgroup/box/cgroup.procs; exec nsenter --target $box --all --root --wd sh /hog.sh" || true
#: answer hog = finishes

## step: runtime
#: save box.sh
