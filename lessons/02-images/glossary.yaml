whiteout:
  term: whiteout
  definition: "A marker in a [layer](glossary:layer) that hides a file in the layers below. It's how a layer records a deletion; the hidden file still takes up space."
image-manifest:
  term: manifest (images)
  definition: "A JSON document that lists an image's configuration and [layers](glossary:layer) by their [digests](glossary:digest). The manifest's own digest identifies the image in a registry."
diff-id:
  term: diff ID
  definition: "The hash of a [layer](glossary:layer)'s uncompressed tar archive. A registry identifies the same layer by the hash of the compressed archive, so the two normally differ."
conda:
  term: conda
  definition: "A package manager that installs interpreters, compiled libraries and packages of any language into a folder called an environment. mamba and micromamba read the same files and packages."
lockfile:
  term: lockfile
  definition: "A generated list of the exact version of every package in an environment, including those that were installed only as dependencies."
cache-mount:
  term: cache mount
  definition: "A folder that the builder keeps between builds, and mounts during a `RUN` instruction. Its content is in no [layer](glossary:layer), and the builder may delete it at any time."
