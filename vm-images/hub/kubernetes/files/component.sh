#!/bin/bash
# Runs one component of the cluster, and starts it again if it exits. Periods are long: an idle cluster must leave the
# emulated CPU to the student.
cd /opt/kubernetes || exit
mkdir -p /sys/fs/cgroup/kubernetes
echo $$ >/sys/fs/cgroup/kubernetes/cgroup.procs
config=--kubeconfig=/etc/kubernetes/admin.conf
crt=/etc/kubernetes/tls.crt key=/etc/kubernetes/tls.key
# With GOGC=off, Go collects only at the limit, and not every two minutes as well.
export GOGC=off GOMEMLIMIT=56MiB PATH=$PWD:$PATH

case $1 in
containerd) command=(containerd --config containerd.toml --log-level warn) ;;
docker-images) command=(docker-images 127.0.0.1:5100 /run/kubernetes-containerd/containerd.sock) ;;
coredns) command=(coredns Corefile) ;;
addons)
    export KUBECONFIG=/etc/kubernetes/admin.conf
    command=(addons 198.18.0.1 /run/kubernetes-ingress.sock)
    ;;
metrics-server)
    command=(metrics-server "$config" --{authentication,authorization}-kubeconfig=/etc/kubernetes/admin.conf
        --bind-address 127.0.0.1 --secure-port 10251 --tls-cert-file "$crt" --tls-private-key-file "$key"
        --kubelet-client-certificate "$crt" --kubelet-client-key "$key" --kubelet-preferred-address-types InternalIP
        --metric-resolution 15s --kubelet-request-timeout 13s)
    ;;
# for the page, which speaks no TLS
api-proxy) command=(kubectl "$config" proxy --unix-socket /run/kubernetes-api.sock) ;;
etcd)
    command=(etcd --data-dir /var/lib/kubernetes/etcd --quota-backend-bytes 134217728 --log-level error
        --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379
        --unsafe-no-fsync --heartbeat-interval 2000 --election-timeout 10000 --backend-batch-interval 5s)
    ;;
kube-apiserver)
    GOMEMLIMIT=200MiB
    command=(kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address 198.18.0.1 --allow-privileged
        --tls-cert-file "$crt" --tls-private-key-file "$key" --token-auth-file /etc/kubernetes/tokens.csv
        --authorization-mode RBAC --service-account-key-file "$crt" --service-account-signing-key-file "$key"
        --service-account-issuer https://kubernetes.default.svc --service-cluster-ip-range 10.96.0.0/24
        --kubelet-client-certificate "$crt" --kubelet-client-key "$key" --kubelet-preferred-address-types InternalIP
        --client-ca-file "$crt" --proxy-client-cert-file "$crt" --proxy-client-key-file "$key"
        --requestheader-client-ca-file "$crt" --requestheader-allowed-names drydock
        --requestheader-username-headers X-Remote-User --requestheader-group-headers X-Remote-Group
        --requestheader-extra-headers-prefix X-Remote-Extra-
        --endpoint-reconciler-type none --enable-priority-and-fairness=false --watch-cache=false
        --etcd-count-metric-poll-period 0 --etcd-db-metric-poll-interval 0 --request-timeout 5m
        --feature-gates "APIServerIdentity=false,SizeBasedListCostEstimate=false,APIResponseCompression=false"
        --disable-admission-plugins "ValidatingAdmissionPolicy,MutatingAdmissionPolicy")
    ;;
kube-controller-manager)
    controllers=deployment,replicaset,replicationcontroller,statefulset,daemonset,job,cronjob,ttl-after-finished
    controllers+=,endpoint,endpointslice,garbagecollector,namespace,serviceaccount,root-ca-cert-publisher,nodelifecycle
    controllers+=,persistentvolume-binder,pvc-protection,pv-protection,clusterrole-aggregation,ephemeral-volume
    controllers+=,resourcequota,horizontalpodautoscaling,disruption,csrsigning,serviceaccount-token
    controllers+=,taint-eviction-controller,endpointslicemirroring
    command=(kube-controller-manager "$config" --leader-elect=false --secure-port 0 --controllers "$controllers"
        --root-ca-file "$crt" --service-account-private-key-file "$key" --enable-hostpath-provisioner
        --cluster-signing-cert-file "$crt" --cluster-signing-key-file "$key"
        --node-monitor-period 60s --node-monitor-grace-period 1h)
    ;;
kube-scheduler) command=(kube-scheduler "$config" --leader-elect=false --secure-port 0) ;;
kubelet) command=(kubelet "$config" --config kubelet.yaml --node-ip 198.18.0.1 --housekeeping-interval 5m) ;;
kube-proxy)
    command=(kube-proxy "$config" --proxy-mode iptables --cluster-cidr 10.244.0.0/24 --conntrack-max-per-core 0
        --iptables-sync-period 1h)
    ;;
*) echo "There is no component $1." >&2 && exit 2 ;;
esac

while :; do
    "${command[@]}"
    echo "$1 exited with code $?"
    sleep 5
done
