services:
  notebook:
    image: busybox:1.37
    working_dir: /srv
    entrypoint: [sh, notebook.sh]
    environment: ["MASTER=master:8080"]
    ports: [{ target: 8900, published: 8900 }]
    volumes: ["${PWD}/notebook:/srv"]
