## step: pod
kubectl apply -f pod.yaml
kubectl wait --for=condition=Ready pod/tides --timeout=180s
kubectl exec tides -- wget -qO- http://127.0.0.1:8080/
#: answer node = default-scheduler

## step: deployment
#: answer bare = Nothing: the Pod stays deleted
kubectl delete pod tides
kubectl apply -f deployment.yaml

## step: replace
#: answer owned = Two Pods, one of them with a new name
kubectl delete $(kubectl get pods -l app=tides -o name | head -n 1)

## step: labels
#: answer count = Three
kubectl label --overwrite $(kubectl get pods -l app=tides -o name | head -n 1) app=suspect

## step: namespace
#: save trial.yaml
kubectl apply -f trial.yaml
