id: orchestration
title: Orchestration
summary: Tell a swarm of three hosts what should run, and watch it place, repair and update it.
