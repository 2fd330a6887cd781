/** What the rehearsal of a cluster types in the first terminal: the kinds of commands that its lessons are made of. */
import type { ClusterKind } from "../../../lesson/cluster/kinds";

const SERVER = "busybox httpd -f -p 80 -h /etc";

const BROKER = "--bootstrap-server kafka1:9092";

const SWARM = [
    "docker node ls; docker service ls; docker ps",
    `docker service create --name web --replicas 3 -p 8080:80 --init ${SERVER}`,
    "docker service ls; docker service ps web; curl -s -m 20 127.0.0.1:8080/hostname",
    "docker service update --detach --env-add A=1 web; docker node update --label-add a=b node2; docker service inspect --pretty web",
    "docker service scale web=2; docker service logs web; docker service rm web",
];

export const CLUSTER_COMMANDS: Readonly<Record<ClusterKind, readonly string[]>> = {
    hosts: ["docker swarm init --advertise-addr 10.9.0.1 --dispatcher-heartbeat 8s", ...SWARM],
    swarm: SWARM,
    kubernetes: [
        "kubectl get nodes; kubectl get pods",
        "kubectl create deployment web --image=nginx --replicas=3 && kubectl rollout status deployment web",
        "kubectl get pods -o wide; kubectl describe deployment web; kubectl describe pods",
        "kubectl expose deployment web --port 80 --type NodePort && kubectl get service,endpointslices",
        "kubectl create configmap one --from-literal a=b --dry-run=client -o yaml | kubectl apply -f -",
        "kubectl create configmap one --from-literal a=c --dry-run=client -o yaml | kubectl apply -f -",
        "kubectl logs deployment/web; kubectl exec deployment/web -- getent hosts web",
        "kubectl scale deployment web --replicas 1; kubectl delete pod -l app=web; kubectl get all",
        "kubectl set env deployment web --from configmap/one && kubectl rollout status deployment web",
        "kubectl delete deployment,service web; kubectl get events",
    ],
    kafka: [
        "kcat -b kafka1 -m 60 -L; docker ps",
        `kafka-topics.sh ${BROKER} --create --topic one --partitions 3 --replication-factor 3`,
        `kafka-topics.sh ${BROKER} --describe`,
        "seq -f '%g:value' 100 | kcat -b kafka1 -P -t one -K: && kcat -b kafka1 -C -t one -e",
        "kcat -b kafka1 -G one -X auto.offset.reset=earliest -e one",
        `kafka-consumer-groups.sh ${BROKER} --describe --group one`,
        `kafka-configs.sh ${BROKER} --alter --topic one --add-config min.insync.replicas=2`,
    ],
    cassandra: [
        "nodetool status; docker ps",
        `cqlsh -e "CREATE KEYSPACE one WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}"`,
        `cqlsh -k one -e "CREATE TABLE t (a int PRIMARY KEY, b text); CONSISTENCY ALL; INSERT INTO t (a, b) VALUES (1, 'b')"`,
        "for node in cassandra{1,2,3}; do cqlsh $node -e 'CONSISTENCY QUORUM; SELECT * FROM one.t'; done",
    ],
    hdfs: [
        "hdfs dfsadmin -report; docker ps",
        "seq 30000 >one && hdfs dfs -put one && hdfs dfs -ls && hdfs dfs -cat one | wc",
        "hdfs fsck / -files -blocks -locations; hdfs dfs -setrep -w 3 one",
    ],
    spark: [
        "seq 300 >one && hdfs dfs -put one && hdfs dfs -ls; docker ps",
        `cell 'sc.textFile("one").flatMap(str.split).map(lambda word: (word, 1)).reduceByKey(max).takeOrdered(3)'`,
        "curl -sL 127.0.0.1:{8080/json/,4040/jobs/,8888/lab} | wc",
    ],
};
