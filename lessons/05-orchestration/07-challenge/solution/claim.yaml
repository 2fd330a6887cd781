apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: shelf
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Mi
