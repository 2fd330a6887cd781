import { JDK_IMAGE } from "../../../../course/format/cluster-setup/kinds/jdk";
import { kubernetesCluster } from "../../../../course/format/cluster-setup/kinds/kubernetes/kubernetes";
import { swarmCluster } from "../../../../course/format/cluster-setup/kinds/swarm/swarm";
import { times, type Workload } from "./workload";

const STACK = `services:
  files:
    image: busybox
    command: httpd -f -h /etc
    init: true
    ports: ["8083:80"]
    deploy: { replicas: 2 }
`;

const MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata: { name: files }
spec:
  replicas: 2
  selector: { matchLabels: { app: files } }
  template:
    metadata: { labels: { app: files } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: httpd, image: busybox, command: [httpd, -f, -h, /etc], readinessProbe: { tcpSocket: { port: 80 } } }
---
apiVersion: v1
kind: Service
metadata: { name: files }
spec: { selector: { app: files }, ports: [{ port: 80 }] }
`;

const JAVA_SERVICE = `import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.zip.*;

class Service {
    public static void main(String[] args) throws Exception {
        var server = com.sun.net.httpserver.HttpServer.create(new InetSocketAddress(8000), 0);
        var log = new ConcurrentSkipListMap<String, byte[]>();
        server.createContext("/", exchange -> {
            log.put(exchange.getRequestURI().getPath(), new byte[100_000]);
            Files.write(Path.of("/tmp/keys"), log.keySet());
            exchange.sendResponseHeaders(200, 0);
            try (var body = new GZIPOutputStream(exchange.getResponseBody())) {
                body.write(log.keySet().toString().getBytes());
            }
        });
        server.setExecutor(Executors.newFixedThreadPool(2));
        server.start();
        for (int n = 0; n < 600; n++)
            try (var body = URI.create("http://localhost:8000/" + n % 100).toURL().openStream()) {
                new GZIPInputStream(body).readAllBytes();
            }
        System.exit(0);
    }
}
`;

export const CLUSTER_WORKLOADS: readonly Workload[] = [
    {
        name: "swarm",
        images: [],
        packs: ["core"],
        cluster: swarmCluster.setup({ hosts: 2, managers: 1 }, []),
        files: { "stack.yaml": STACK },
        commands: [
            "on node1 docker stack deploy --detach=false -c - site < stack.yaml",
            times(3, "on node1 docker service ps site_files && on node2 curl -sf 127.0.0.1:8083/hostname"),
            "on node1 docker service update --force site_files && on node1 docker service logs site_files",
            "on node1 docker node ls && on node1 docker stack rm site",
        ],
    },
    {
        name: "kubernetes",
        images: ["kubernetes"],
        packs: ["kubernetes", "etcd", "nginx"],
        cluster: kubernetesCluster.setup(),
        files: { "files.yaml": MANIFEST },
        commands: [
            "kubectl apply -f files.yaml && kubectl rollout status deployment/files",
            times(2, "kubectl get all -o wide && kubectl describe pods | wc && kubectl logs deployment/files"),
            "kubectl exec deployment/files -- wget -qO- files/hostname",
            "kubectl rollout restart deployment/files && kubectl rollout status deployment/files",
            "kubectl delete -f files.yaml --cascade=foreground",
        ],
    },
    {
        // For Kafka, HDFS, Spark and Cassandra. Their own code is bytecode, and what the JVM makes of it differs in each run.
        name: "openjdk",
        images: ["openjdk", "apache/kafka", "apache/hadoop", "apache/spark", "cassandra"],
        packs: ["openjdk"],
        files: { "Service.java": JAVA_SERVICE },
        commands: [
            `docker run --rm -v $PWD:/app -w /app ${JDK_IMAGE} sh -c 'javac Service.java && java -Xmx64m Service'`,
        ],
    },
];
