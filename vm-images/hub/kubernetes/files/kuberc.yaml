apiVersion: kubectl.config.k8s.io/v1beta1
kind: Preference
defaults:
  # kubectl's built-in types give the same patch as the server's schema, which takes seconds to parse
  - command: apply
    options: [{ name: openapi-patch, default: "false" }]
