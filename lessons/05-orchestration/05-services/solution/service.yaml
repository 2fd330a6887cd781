apiVersion: v1
kind: Service
metadata:
  name: menu
spec:
  type: NodePort
  selector:
    app: menu
  ports:
    - port: 80
      targetPort: 8080
      nodePort: 30080
