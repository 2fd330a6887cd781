id: containers
title: Containers
summary: Run and inspect containers, and give them volumes, networks and limits.
