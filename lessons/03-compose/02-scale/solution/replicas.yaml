services:
  web:
    deploy:
      replicas: 4
