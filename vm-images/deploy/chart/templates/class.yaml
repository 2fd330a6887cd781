{{- $storage := .Values.class.storage }}
{{- $claim := $storage.existingClaim | default (print .Release.Name "-class") }}
{{- $args := list "class" "--data=/data/class" (print "--address=" (include "drydock.address" .)) }}
{{- with .Values.class.title }}
{{- /* Kubernetes would expand $(NAME). */}}
{{- $args = append $args (print "--title=" (replace "$" "$$" .)) }}
{{- end }}
{{- $args = concat $args .Values.class.extraArgs }}
{{- $data := dict "persistentVolumeClaim" (dict "claimName" $claim) }}
{{- /* Recreate: only one server can have the data folder. */}}
{{ include "drydock.server" (dict "root" . "component" "class" "replicas" 1 "strategy" "Recreate" "args" $args "data" $data) }}
{{- if not $storage.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "drydock.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with $storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: { storage: {{ $storage.size }} }
{{- end }}
