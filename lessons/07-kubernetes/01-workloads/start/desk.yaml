apiVersion: v1
kind: Service
metadata:
  name: desk
spec:
  clusterIP: None
  selector:
    app: desk
  ports:
    - port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: desk
spec:
  serviceName: desk
  replicas: 2
  selector:
    matchLabels:
      app: desk
  template:
    metadata:
      labels:
        app: desk
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: desk
          image: busybox
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |
              touch /data/loans
              echo "$POD_UID found $(grep -c . /data/loans) loans" >> /data/pods
              exec httpd -f -p 8080 -h /data
          env:
            - name: POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Mi
