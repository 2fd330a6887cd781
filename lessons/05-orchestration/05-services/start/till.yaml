apiVersion: v1
kind: Pod
metadata:
  name: till
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: till
      image: busybox
      imagePullPolicy: IfNotPresent
      command: [tail, -f, /dev/null]
