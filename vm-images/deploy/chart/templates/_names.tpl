{{- define "drydock.sandboxNamespace" -}}
{{- $name := .Values.sandboxes.namespace | default (printf "%s-%s-sandboxes" .Release.Namespace .Release.Name) -}}
{{- if eq $name .Release.Namespace -}}
{{- fail "sandboxes.namespace must differ from the release's namespace: it allows privileged Pods" -}}
{{- end -}}
{{- if gt (len $name) 63 -}}
{{- fail (printf "set sandboxes.namespace: %s is longer than 63 characters" $name) -}}
{{- end -}}
{{- $name | quote -}}
{{- end -}}

{{- define "drydock.labels" -}}
app.kubernetes.io/name: drydock
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "drydock.serverImage" -}}
{{ .Values.images.server | default (print "drydock/server:" .Chart.AppVersion) }}
{{- end -}}

{{- define "drydock.sandboxImage" -}}
{{ .Values.images.sandbox | default (print "drydock/sandbox:" .Chart.AppVersion) }}
{{- end -}}

{{/* Takes an image. One without a registry would be looked up on Docker Hub, where it may be a stranger's. */}}
{{- define "drydock.pullPolicy" -}}
{{ regexMatch "^([^/]*[.:][^/]*|localhost)/" . | ternary "IfNotPresent" "Never" }}
{{- end -}}

{{- define "drydock.pullSecrets" -}}
[{{ range $index, $name := .Values.images.pullSecrets }}{{ if $index }}, {{ end }}{{ dict "name" $name | toJson }}{{ end }}]
{{- end -}}

{{/* Takes a nodeSelector, and adds the images' platform. */}}
{{- define "drydock.nodeSelector" -}}
{{ merge (dict) (. | default dict) (dict "kubernetes.io/os" "linux" "kubernetes.io/arch" "amd64") | toJson }}
{{- end -}}

{{/* Without an Ingress or an address, that of the port-forward in NOTES.txt. */}}
{{- define "drydock.address" -}}
{{- if .Values.class.address -}}
{{ .Values.class.address }}
{{- else if .Values.ingress.enabled -}}
http{{ if .Values.ingress.tlsSecret }}s{{ end }}://{{ .Values.ingress.host }}/
{{- else -}}
http://localhost:5173/
{{- end -}}
{{- end -}}
