apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/kubernetes-containerd/containerd.sock
cgroupDriver: cgroupfs
failSwapOn: false
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
tlsCertFile: /etc/kubernetes/tls.crt
tlsPrivateKeyFile: /etc/kubernetes/tls.key
authentication: { x509: { clientCAFile: /etc/kubernetes/tls.crt } }
# the kernel has no cpuset controller, which the groups of Pods would need; containers keep their own limits
cgroupsPerQOS: false
enforceNodeAllocatable: []
nodeStatusUpdateFrequency: 60s
nodeLeaseDurationSeconds: 1200
syncFrequency: 1m
volumeStatsAggPeriod: 1h
containerLogMonitorInterval: 10m
localStorageCapacityIsolation: false
evictionHard: {}
imageGCHighThresholdPercent: 100
makeIPTablesUtilChains: false
