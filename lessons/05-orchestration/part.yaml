id: orchestration
title: Orchestration
summary: Tell Docker Swarm and Kubernetes what should run, and watch them place it, repair it and update it.
