# shellcheck shell=bash
# kcat exits with "All broker connections are down" if a busy broker takes 10 s over its first response.
read -r id </usr/local/lib/kafka/client.id
read -r pid 2>/dev/null <"/sys/fs/cgroup/docker/$id/cgroup.procs" || read -r pid <"/sys/fs/cgroup/freezer/docker/$id/cgroup.procs" || exit 0
folder="/proc/$pid/root/root/.config"
mkdir -p "$folder"
printf "%s.timeout.ms=120000\n" api.version.request socket.connection.setup >"$folder/kcat.conf"
