{{- if .Values.sandboxes.admissionPolicy }}
{{- $sandboxes := .Values.sandboxes }}
{{- $image := include "drydock.sandboxImage" . }}
{{- $args := list "run" }}
{{- range list "memory" "processes" "disk" }}
{{- $args = append $args (printf "-%s=%d" . (get $sandboxes . | int)) }}
{{- end }}
{{- if $sandboxes.trustedStudents }}
{{- $args = append $args "-trusted" }}
{{- end }}
{{- $name := printf "drydock.%s.%s" .Release.Namespace .Release.Name }}
{{- $isServer := printf "request.userInfo.username == 'system:serviceaccount:%s:%s-server'" .Release.Namespace .Release.Name }}
# The servers may create privileged Pods, which RBAC cannot narrow. This holds them to the Pod of
# src/hosting/sandboxes/drivers/kubernetes-pod.ts. It lists the allowed fields, so those of a later Kubernetes are refused.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}.pods
  labels: {{- include "drydock.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }
  matchConditions:
    - { name: server, expression: {{ quote $isServer }} }
  variables:
    - { name: spec, expression: dyn(object.spec) }
    - { name: container, expression: "variables.spec.containers[0]" }
    - name: otherFields
      expression: >-
        variables.spec.filter(field, !(field in [
          'affinity', 'automountServiceAccountToken', 'containers', 'dnsPolicy', 'enableServiceLinks',
          'imagePullSecrets', 'nodeSelector', 'overhead', 'preemptionPolicy', 'priority', 'priorityClassName',
          'restartPolicy', 'runtimeClassName', 'schedulerName', 'securityContext', 'serviceAccount',
          'serviceAccountName', 'terminationGracePeriodSeconds', 'tolerations', 'topologySpreadConstraints', 'volumes'
        ])) + variables.container.filter(field, !(field in [
          'args', 'image', 'imagePullPolicy', 'name', 'resources', 'securityContext', 'terminationMessagePath',
          'terminationMessagePolicy', 'volumeMounts'
        ]))
  validations:
    - expression: size(variables.otherFields) == 0
      messageExpression: "'a sandbox cannot set ' + string(variables.otherFields[0])"
    - expression: >-
        size(variables.spec.containers) == 1 && variables.container.image == {{ toJson $image }}
        {{- if eq (include "drydock.pullPolicy" $image) "Never" }} && variables.container.imagePullPolicy == 'Never'{{ end }}
      message: a sandbox runs only the sandbox image
    - expression: >-
        variables.container.args.filter(argument, !argument.matches('^-spec=[0-9a-f]{16}$')) == {{ toJson $args }}
      message: a sandbox takes only the chart's arguments
    - expression: variables.spec.?automountServiceAccountToken.orValue(true) == false
      message: a sandbox holds no token
    - expression: >-
        variables.spec.volumes.all(volume, has(volume.emptyDir)) &&
        variables.container.volumeMounts == [{'name': 'disk', 'mountPath': '/disk'}] &&
        variables.container.terminationMessagePath == '/dev/termination-log'
      message: a sandbox mounts only its empty disk
    - expression: >-
        size(variables.spec.securityContext) == 0 && variables.container.securityContext == {'privileged': true}
      message: a sandbox has a fixed security context
    - expression: >-
        variables.spec.?runtimeClassName.orValue('') == {{ toJson $sandboxes.runtimeClassName }}
        {{- range $label, $value := $sandboxes.pod.nodeSelector }}
        && variables.spec.?nodeSelector[?{{ toJson $label }}] == optional.of({{ toJson $value }})
        {{- end }}
      message: a sandbox uses the chart's RuntimeClass and nodeSelector
    # Runtimes and network plugins take settings from annotations.
    - expression: >-
        !has(object.metadata.annotations) || object.metadata.annotations.all(key, key == 'kubernetes.io/limit-ranger')
      message: a sandbox has no annotations
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}.exec
  labels: {{- include "drydock.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], operations: [CONNECT], resources: [pods/exec] }
  matchConditions:
    - { name: server, expression: {{ quote $isServer }} }
  validations:
    - expression: object.command == ['/launcher', 'connect']
      message: a server runs only /launcher connect
{{- range list "pods" "exec" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}.{{ . }}
  labels: {{- include "drydock.labels" $ | nindent 4 }}
spec:
  policyName: {{ $name }}.{{ . }}
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: {{ include "drydock.sandboxNamespace" $ }}
{{- end }}
{{- end }}
