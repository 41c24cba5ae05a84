{{- $old := lookup "v1" "Secret" .Release.Namespace (include "shop.name" .) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "shop.name" . }}
# An upgrade fails unless lookup finds the password of the installation.
immutable: true
data:
  password: {{ dig "data" "password" (randAlphaNum 16 | b64enc) $old }}
