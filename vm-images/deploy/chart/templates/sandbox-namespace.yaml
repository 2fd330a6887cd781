{{- if .Values.sandboxes.createNamespace }}
apiVersion: v1
kind: Namespace
metadata:
  name: {{ include "drydock.sandboxNamespace" . }}
  labels:
    {{- include "drydock.labels" . | nindent 4 }}
    pod-security.kubernetes.io/enforce: privileged
---
{{- end }}
# A backstop: the servers enforce sandboxes.max. When two of them race for a name, the refused Pod still counts until
# Kubernetes recounts, hence the margin. Each server also checks a sandbox when it starts.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: sandboxes
  namespace: {{ include "drydock.sandboxNamespace" . }}
  labels: {{- include "drydock.labels" . | nindent 4 }}
spec:
  hard:
    pods: {{ add .Values.sandboxes.max .Values.gateways.replicas 1 | mul 2 | quote }}
---
# A second line of defence: the student's network namespace has no interface that leads out.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny-all
  namespace: {{ include "drydock.sandboxNamespace" . }}
  labels: {{- include "drydock.labels" . | nindent 4 }}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
