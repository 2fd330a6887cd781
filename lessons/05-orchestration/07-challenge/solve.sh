## step: departures
#: save departures.yaml
kubectl apply -f departures.yaml
kubectl rollout status deployment/departures --timeout=180s

## step: announcer
kubectl create secret generic radio --from-literal=key=radio-{{key}}
kubectl rollout status deployment/announcer --timeout=180s

## step: planner
#: save planner.yaml
kubectl apply -f planner.yaml
kubectl rollout status deployment/planner --timeout=180s

## step: lost-property
#: save claim.yaml
#: save lost-property.yaml
kubectl apply -f claim.yaml -f lost-property.yaml
kubectl rollout status deployment/lost-property --timeout=180s
