apiVersion: v1
kind: Pod
metadata:
  name: tides
spec:
  # This httpd ignores SIGTERM. By default Kubernetes would wait 30 seconds before it kills it.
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
