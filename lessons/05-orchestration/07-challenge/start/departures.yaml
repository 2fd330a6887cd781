apiVersion: apps/v1
kind: Deployment
metadata:
  name: departures
spec:
  replicas: 1
  selector:
    matchLabels:
      app: departures
  template:
    metadata:
      labels:
        app: departures
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: departures
          image: busybox
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |
              echo "Departures: line {{line}} from platform 2" > /var/www/index.html
              exec httpd -f -p {{app-port}} -h /var/www
          ports:
            - containerPort: {{app-port}}
---
apiVersion: v1
kind: Service
metadata:
  name: departures
spec:
  selector:
    app: departure
  ports:
    - port: 80
      targetPort: 80
