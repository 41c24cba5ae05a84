apiVersion: v2
name: shop
description: A web application with a subchart, hooks and a test, for the tests with the real Helm.
version: 1.0.0
appVersion: "1.27"
kubeVersion: ">=1.25.0-0"
dependencies:
  - name: cache
    version: ~0.1.0
    condition: cache.enabled
