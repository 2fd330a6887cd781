#!/bin/sh
# The OCI runtime of the native guest: the VM's own, after one change to the container's configuration. The engine always writes an empty
# "blockIO", for which crun demands the io controller of cgroup v2. A host with cgroup v1 controllers lacks that one, and every
# container would fall back to runc.
previous=
for argument; do
    [ "$previous" != --bundle ] || sed -i 's/,"blockIO":{}//' "$argument/config.json"
    previous=$argument
done
exec /usr/libexec/drydock/runtime "$@"
