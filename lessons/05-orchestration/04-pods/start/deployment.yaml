apiVersion: apps/v1
kind: Deployment
metadata:
  name: tides
spec:
  replicas: 2
  selector:
    matchLabels:
      app: tides
  template:
    metadata:
      labels:
        app: tides
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: web
          image: busybox
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |
              echo "High water at 06:42" > /var/www/index.html
              echo "tides: listening on port 8080"
              exec httpd -f -p 8080 -h /var/www
