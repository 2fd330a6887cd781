apiVersion: apps/v1
kind: Deployment
metadata:
  name: planner
spec:
  replicas: 1
  selector:
    matchLabels:
      app: planner
  template:
    metadata:
      labels:
        app: planner
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: planner
          image: busybox
          imagePullPolicy: IfNotPresent
          command: [httpd, -f, -p, "8080", -h, /var/www]
          resources:
            requests:
              memory: 32Mi
            limits:
              memory: {{limit}}Mi
