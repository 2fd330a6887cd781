id: data
title: Data systems
summary: Use the real programs behind the ideas of Part 4, and see what they do when a node fails.
