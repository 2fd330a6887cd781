## step: probes
docker build -t tickets:1 --build-arg VERSION=1 .
kubectl apply -f tickets.yaml
kubectl rollout status deployment/tickets --timeout=240s
#: answer unready = It keeps running, but is no longer ready
POD=$(kubectl get pods -l app=tickets -o name | head -n 1)
kubectl exec $POD -- rm /var/www/ready
kubectl wait --for=condition=Ready=false $POD --timeout=120s
kubectl get pods
kubectl exec $POD -- touch /var/www/ready
kubectl wait --for=condition=Ready $POD --timeout=120s

## step: update
docker build -t tickets:2 --build-arg VERSION=2 .
kubectl set image deployment/tickets web=tickets:2
kubectl rollout status deployment/tickets --timeout=240s

## step: undo
#: answer customers = Version 2, from both old Pods
kubectl set image deployment/tickets web=tickets:3
until kubectl get pods | grep ImagePull; do sleep 5; done
kubectl rollout undo deployment/tickets
kubectl rollout status deployment/tickets --timeout=180s

## step: pending
#: answer blocker = Its memory request is more than the node has
#: save posters.yaml
kubectl apply -f posters.yaml
kubectl rollout status deployment/posters --timeout=180s

## step: crash
#: save mailer.yaml
kubectl apply -f mailer.yaml
kubectl rollout status deployment/mailer --timeout=180s
