departures:
  expect:
    - script:
        name: port {{port}} leads to the Pod of the Deployment departures
        reads: false
        timeout: 240
        run: |
          curl -fs -m 20 -o /dev/null http://127.0.0.1:{{port}}/ || { echo "Port {{port}} does not respond."; exit 1; }
          page=check-$$-$(date +%s)
          # During a rollout, the first attempt may reach the old Pod.
          for _ in 1 2 3; do
            kubectl exec -n default deployment/departures -- touch "/var/www/$page" &&
              curl -fs -m 20 --retry 2 --retry-all-errors "http://127.0.0.1:{{port}}/$page" && exit 0
          done
          echo "The page on port {{port}} does not come from the Deployment departures."
          exit 1
  wrong:
    - name: another Pod behind the Service
      run:
        - "kubectl run copy --image=busybox --image-pull-policy=IfNotPresent -l app=copy -- sh -c 'echo Departures: line {{line}} > /tmp/index.html; exec httpd -f -h /tmp'"
        - "kubectl patch service departures -p '{\"spec\": {\"type\": \"NodePort\", \"selector\": {\"app\": \"copy\"}, \"ports\": [{\"port\": 80, \"targetPort\": 80, \"nodePort\": {{port}} }]}}'"
        - "kubectl wait --for=condition=Ready pod/copy --timeout=180s"
      code: script.failed
      undo: ["kubectl delete pod copy --now"]

announcer:
  expect:
    - script:
        name: a Secret that holds the radio key
        reads: true
        timeout: 120
        run: |
          curl -s --unix-socket /run/kubernetes-api.sock http://localhost/api/v1/namespaces/default/secrets | grep -qF "$(printf radio-{{key}} | base64)" ||
            { echo "No Secret holds the radio key."; exit 1; }
