apiVersion: apps/v1
kind: Deployment
metadata:
  name: menu
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: menu
  template:
    metadata:
      labels:
        app: menu
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: web
          image: menu:1
          ports:
            - containerPort: 8080
          envFrom:
            - configMapRef:
                name: menu
            - secretRef:
                name: supplier
          volumeMounts:
            - name: orders
              mountPath: /data
      volumes:
        - name: orders
          persistentVolumeClaim:
            claimName: orders
