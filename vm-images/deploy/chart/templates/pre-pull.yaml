{{- if .Values.sandboxes.prePull }}
# A running container also keeps the kubelet from removing the image.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ .Release.Name }}-pre-pull
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "drydock.labels" . | nindent 4 }}
spec:
  updateStrategy:
    rollingUpdate: { maxUnavailable: 100% }
  selector:
    matchLabels:
      {{- include "drydock.labels" . | nindent 6 }}
      app.kubernetes.io/component: pre-pull
  template:
    metadata:
      labels:
        {{- include "drydock.labels" . | nindent 8 }}
        app.kubernetes.io/component: pre-pull
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 1
      imagePullSecrets: {{ include "drydock.pullSecrets" . }}
      nodeSelector: {{ include "drydock.nodeSelector" .Values.sandboxes.pod.nodeSelector }}
      {{- with .Values.sandboxes.pod.tolerations }}
      tolerations: {{ toJson . }}
      {{- end }}
      {{- with (.Values.sandboxes.pod.affinity).nodeAffinity }}
      affinity: { nodeAffinity: {{ toJson . }} }
      {{- end }}
      containers:
        - name: pause
          image: {{ include "drydock.sandboxImage" . | quote }}
          imagePullPolicy: {{ include "drydock.sandboxImage" . | include "drydock.pullPolicy" }}
          args: [pause]
          resources:
            requests: { cpu: 1m, memory: 8Mi }
            limits: { memory: 64Mi }
          securityContext: {{- include "drydock.restricted" . | nindent 12 }}
{{- end }}
