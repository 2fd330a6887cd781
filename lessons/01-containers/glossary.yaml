# Terms that this part adds to the course's glossary.

docker-desktop:
  term: Docker Desktop
  definition: "An application for macOS, Windows and Linux that bundles the Docker client, a graphical interface, and a Linux [virtual machine](glossary:virtual-machine) in which [the engine](glossary:docker-engine) runs."
multi-platform-image:
  term: multi-platform image
  definition: "An image name that refers to a list of variants, one for each operating system and [CPU architecture](glossary:cpu-architecture). An engine pulls the variant that matches its own platform."
data-centre:
  term: data centre
  definition: "A building that houses many servers, with a fast network between them and redundant power and cooling."
collocation:
  term: collocation
  definition: "Running several workloads on the same machine, to use its capacity fully. Also spelled colocation."
veth:
  term: veth pair
  definition: "Two virtual network interfaces that are joined like the ends of a cable. With one end in each, the pair connects two network [namespaces](glossary:namespace)."
