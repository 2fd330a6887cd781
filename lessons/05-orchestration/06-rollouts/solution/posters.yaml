apiVersion: apps/v1
kind: Deployment
metadata:
  name: posters
spec:
  replicas: 1
  selector:
    matchLabels:
      app: posters
  template:
    metadata:
      labels:
        app: posters
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: posters
          image: busybox
          imagePullPolicy: IfNotPresent
          command: [httpd, -f, -p, "8080", -h, /var/www]
          resources:
            requests:
              memory: 32Mi
            limits:
              memory: 64Mi
