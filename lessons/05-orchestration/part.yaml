id: orchestration
title: Orchestration
summary: Tell a swarm of three hosts, and then Kubernetes, what should run, and watch them place, repair and update it.
