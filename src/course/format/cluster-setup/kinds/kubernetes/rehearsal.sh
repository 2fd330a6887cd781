# shellcheck shell=bash
kubectl get nodes; kubectl get pods
kubectl create deployment web --image=nginx --replicas=3 && kubectl rollout status deployment web
kubectl get pods -o wide; kubectl describe deployment web; kubectl describe pods
kubectl expose deployment web --port 80 --type NodePort && kubectl get service,endpointslices
kubectl create configmap one --from-literal a=b --dry-run=client -o yaml | kubectl apply -f -
kubectl create configmap one --from-literal a=c --dry-run=client -o yaml | kubectl apply -f -
kubectl logs deployment/web; kubectl exec deployment/web -- getent hosts web
kubectl scale deployment web --replicas 1; kubectl delete pod -l app=web; kubectl get all
kubectl set env deployment web --from configmap/one && kubectl rollout status deployment web
kubectl delete deployment,service web; kubectl get events
