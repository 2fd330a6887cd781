apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Release.Name }}-server
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "drydock.labels" . | nindent 4 }}
---
# Not named after the release, so that Helm refuses a second release in the same sandbox namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: drydock-server
  namespace: {{ include "drydock.sandboxNamespace" . }}
  labels: {{- include "drydock.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch, create, delete]
  # A WebSocket starts with GET; newer API servers ask for create as well.
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: drydock-server
  namespace: {{ include "drydock.sandboxNamespace" . }}
  labels: {{- include "drydock.labels" . | nindent 4 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: drydock-server }
subjects:
  - { kind: ServiceAccount, name: {{ .Release.Name }}-server, namespace: {{ .Release.Namespace | quote }} }
