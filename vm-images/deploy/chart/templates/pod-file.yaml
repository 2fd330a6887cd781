apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-pod-file
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "drydock.labels" . | nindent 4 }}
data:
  pod.yaml: |
    imagePullSecrets: {{ include "drydock.pullSecrets" . }}
    {{- with .Values.sandboxes.pod }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
