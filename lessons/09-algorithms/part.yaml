id: algorithms
title: Distributed algorithms
summary: Watch Raft elect a leader, write a gossip protocol and a replicated counter, make retries safe, and commit across two databases.
