/**
 * Drydock's own course in 1.0.0, the last release whose classes did not store an outline. Release ed2222ff had 43 of
 * these lessons, with the same versions, steps and points. Help cost nothing in either. Never edit this data.
 */
import type { CatalogLesson } from "../assignments/course-outline";

const PARTS: Record<string, string> = {
    containers: "Containers",
    images: "Images",
    compose: "Compose",
    distributed: "Distributed systems",
    orchestration: "Orchestration",
    data: "Data systems",
    kubernetes: "Kubernetes in practice",
    production: "Production",
    algorithms: "Distributed algorithms",
};

/** A lesson on each line: id, version, kind, title, and the points of each step. */
const LESSONS = `
containers/vm-or-container|1||Containers and virtual machines|kernel=1 process=2 namespaces=2 memory=1 second=1 decide=1
containers/lifecycle|1||The container lifecycle|once=1 background=1 inside=1 stop=1 again=1 kill=2 remove=1
containers/images|1||Images, tags and digests|pull=1 tag=1 moved=2 refused=2 shared=1 pin=1
containers/architecture|1||Docker architecture: client, engine and runtime|client=1 ask=1 create=2 tree=1 screen=2
containers/data|1||Volumes and bind mounts|lost=1 folder=2 volume=3 shared=2 tidy=1
containers/network|1||Networks and published ports|name=1 network=2 publish=2 listen=2 tidy=1
containers/limits|1||Resource limits and restart policies|memory=1 enough=1 cpu=1 processes=2 back=2 give-up=1
containers/works-on-my-machine|1||Portability: it works on my machine|compare=1 next=1 image=2 change=2 zone=1
containers/challenge|1|challenge|Challenge: repair the ferry's containers|board=3 kiosk=2 bookings=3 horn=2
images/first-dockerfile|1||Dockerfile basics: FROM, COPY and CMD|try=1 recipe=2 run=1 copy=3 change=2
images/flask|1||Flask in a container|app=1 dockerfile=2 build=2 run=2 move=2 twice=2
images/instructions|1||Dockerfile instructions: ENTRYPOINT, ARG and USER|build=1 swallowed=1 exec=2 season=2 user=3 expose=1
images/layers|1||Image layers and the build cache|weigh=2 secret=2 ignore=3 date=1 order=3
images/multi-stage|1||Multi-stage builds|one-each=1 one-run=2 stages=3 serve=3 compare=1
images/registry|1||Registries: push and pull images|refused=1 login=2 pull=2 private=3 friday=2
images/challenge|1|challenge|Challenge: repair and publish an image|configure=3 shrink=2 cache=2 publish=3
compose/counter|1||Compose files: a counter in two containers|up=1 redis=2 look=1 lost=2 volume=3 tidy=1
compose/scale|1||Scaling and load balancing: one service, many containers|one=1 three=2 range=2 proxy=3 lost=2 file=1
compose/health|1||Health checks and restart policies: started is not ready|crash=1 order=1 healthy=3 restart=2 stopped=2 sick=2
compose/batch-cluster|1||Batch processing: a master and its workers|cluster=1 two=3 notebook=2 more=2 lost=3 keep=1
compose/static-ips|1||Static IP addresses and subnets: a ring of three nodes|net=2 ring=2 scale=1 back=2 overlap=2 tidy=1
compose/challenge|1|challenge|Challenge: repair a Compose project|desk=3 bookings=2 printer=3 gates=2
distributed/what-is-one|1||Distributed systems: concurrency, failures and clocks|together=1 alone=2 clock=3 repair=2
distributed/read-replicas|2||Read replicas, replication lag and failover|own=2 read=2 dead=3 redis=2 back=2
distributed/sharding|2||Sharding and Redis Cluster|find=2 down=2 modulo=2 ring=3 redis=2 reshard=2 takeover=2
distributed/consistent-hashing|1||Consistent hashing and virtual nodes|ring=3 dead=2 seventh=3 shares=2
distributed/quorum|1||Quorums: R + W > N|stale=3 busy=1 quorum=3 cost=2 etcd=2
distributed/cap|1||The CAP theorem: consistency or availability|together=1 refuse=2 accept=3 merge=3 etcd=2
distributed/map-reduce|1||MapReduce: failed and slow workers|count=2 shuffle=1 lost=3 slow=2 search=2 months=2
distributed/messaging|2||Delivery guarantees: at least once, at most once|group=2 broker=2 least=2 most=2 nats=2 leader=2
distributed/streams|1||Stream processing: the lambda architecture and functions|batch=2 speed=2 crash=2 function=3 children=3
distributed/challenge|1|challenge|Challenge: the ferry's booking system|fares=3 shards=2 printer=3 ledger=2
orchestration/swarm|1||Docker Swarm: nodes, services and the routing mesh|form=2 service=2 scale=1 heal=2 place=3
orchestration/swarm-failures|1||Swarm failures: lost nodes, draining and quorum|unplug=2 drain=2 managers=2 quorum=2 recover=3
orchestration/swarm-stacks|1||Swarm stacks: secrets, rolling updates and rollbacks|deploy=2 secret=3 update=2 bad=2 rollback=3
orchestration/pods|1||Kubernetes: Pods and Deployments|pod=1 deployment=1 replace=1 labels=1 namespace=2
orchestration/services|1||Kubernetes: Services, settings and storage|deploy=1 name=2 node-port=2 settings=2 orders=3
orchestration/rollouts|1||Kubernetes: rollouts, and Pods that do not start|probes=1 update=1 undo=1 pending=2 crash=2
orchestration/challenge|1|challenge|Challenge: repair a Kubernetes deployment|departures=3 announcer=2 planner=2 lost-property=3
data/kafka|1||Kafka: partitions, consumer groups and lost brokers|topic=1 keys=2 groups=2 replay=3 lose-one=2 lose-two=2 recover=1 table=2
data/hdfs|1||HDFS: blocks, replicas and a lost DataNode|store=1 blocks=2 lose=3 read=2 protect=3
data/spark|1||Spark: lazy plans, stages and a lost worker|cluster=1 lazy=2 shuffle=2 lengths=4 lose=2
data/cassandra|1||Cassandra: tokens, replicas and consistency levels|store=1 tokens=2 replicate=3 cut=2 minority=3 heal=2
data/challenge|1|challenge|Challenge: the bookshop's orders|topic=2 confirm=2 sequence=1 billing=3 shipping=2
kubernetes/workloads|1||Jobs, sidecars and StatefulSets|job=1 cron=2 sidecar=2 daemon=1 stateful=1
kubernetes/traffic|1||Ingress, canaries and network policies|ingress=1 routes=2 canary=1 switch=2 deny=1 allow=3
kubernetes/access|1||Permissions and Pod security|identity=1 role=2 admission=1 context=3 custom=2
kubernetes/resources|1||Limits, quotas and autoscaling|oom=2 quota=1 fit=2 top=1 autoscale=2
kubernetes/packaging|1||Kustomize and Helm|overlay=1 production=2 release=1 rollback=2 deprecated=2 chart=3
kubernetes/exam|1|challenge|Mock CKAD exam|report=3 secret=3 account=2 repair=3 publish=3 isolate=3 upgrade=3
production/hardening|1||Hardening a container|socket=1 user=2 capabilities=2 read-only=3 secret=3 digest=2
production/pipeline|1||A pipeline from git push to production|push=1 release=3 mistake=1 rollback=2 gate=3 fix=2
production/monitoring|1||Monitoring with Prometheus|instrument=1 scrape=2 query=3 alert=2 outage=2 slow=3 logs=2
algorithms/raft|1||Raft: terms, elections and the log|elect=1 log=1 isolate=3 stale=1 board=2 heal=2
algorithms/broadcast|1||Broadcast: write a gossip protocol|lose=1 relay=2 partition=2 budget=2 quiet=3
algorithms/counter|1||CRDTs: write a counter that survives a partition|lose=1 refute=2 grow=3 leave=3 limit=1
`;

/** The steps' titles are their ids; a step that still exists gets its title from the current course. */
export function releasedLessons(): CatalogLesson[] {
    return LESSONS.trim()
        .split("\n")
        .map(line => {
            const [id = "", version, kind, title = "", steps = ""] = line.split("|");
            return {
                id,
                title,
                course: "Learn Docker",
                part: PARTS[id.slice(0, id.indexOf("/"))]!,
                version: Number(version),
                challenge: kind === "challenge",
                steps: steps.split(" ").map(step => {
                    const [name = "", points] = step.split("=");
                    return { id: name, title: name, points: Number(points) };
                }),
            };
        });
}
