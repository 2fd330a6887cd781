apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop-to-all
spec:
  podSelector: {}
  ingress:
    - from: [{ podSelector: { matchLabels: { app: shop } } }]
  egress: [{}]
