{{- with .Values.gateways.replicas }}
{{- $args := list "serve" (printf "--sandbox-class=http://%s-class/" $.Release.Name) }}
{{- $data := dict "emptyDir" (dict) }}
{{ include "drydock.server" (dict "root" $ "component" "gateway" "replicas" . "strategy" "RollingUpdate" "args" $args "data" $data) }}
{{- end }}
