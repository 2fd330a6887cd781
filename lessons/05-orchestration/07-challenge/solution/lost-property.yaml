apiVersion: apps/v1
kind: Deployment
metadata:
  name: lost-property
spec:
  replicas: 1
  selector:
    matchLabels:
      app: lost-property
  template:
    metadata:
      labels:
        app: lost-property
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: lost-property
          image: busybox
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |
              mkdir -p /shelf-{{shelf}}
              touch /shelf-{{shelf}}/items
              echo "lost-property: keeping the list in /shelf-{{shelf}}, listening on port 8080"
              exec httpd -f -p 8080 -h /shelf-{{shelf}}
          readinessProbe:
            httpGet:
              path: /items
              port: 8080
            periodSeconds: 10
            timeoutSeconds: 5
          volumeMounts:
            - name: shelf
              mountPath: /shelf-{{shelf}}
      volumes:
        - name: shelf
          persistentVolumeClaim:
            claimName: shelf
