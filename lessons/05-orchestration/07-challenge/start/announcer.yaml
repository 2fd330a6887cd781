apiVersion: apps/v1
kind: Deployment
metadata:
  name: announcer
spec:
  replicas: 1
  selector:
    matchLabels:
      app: announcer
  template:
    metadata:
      labels:
        app: announcer
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: announcer
          image: busybox
          imagePullPolicy: IfNotPresent
          command: [httpd, -f, -p, "8080", -h, /var/www]
          env:
            - name: RADIO_KEY
              valueFrom:
                secretKeyRef:
                  name: radio
                  key: key
