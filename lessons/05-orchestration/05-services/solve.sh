## step: deploy
docker build -t menu:1 .
kubectl apply -f deployment.yaml
kubectl rollout status deployment/menu --timeout=180s

## step: name
#: save selector.yaml as service.yaml
kubectl apply -f service.yaml -f till.yaml
kubectl wait --for=condition=Ready pod/till --timeout=180s
kubectl exec till -- wget -qO- -T 20 http://menu/
#: answer cause = The Service's selector matches no Pod

## step: node-port
#: save service.yaml
kubectl apply -f service.yaml

## step: settings
#: answer stale = Lentil soup, until the container is replaced
kubectl create configmap menu --from-literal=DISH="Fish pie"
kubectl create secret generic supplier --from-literal=SUPPLIER_KEY=parsley
#: save settings.yaml as deployment.yaml
kubectl apply -f deployment.yaml
kubectl rollout status deployment/menu --timeout=180s

## step: orders
#: save claim.yaml
#: save deployment.yaml
kubectl apply -f claim.yaml -f deployment.yaml
kubectl rollout status deployment/menu --timeout=180s
