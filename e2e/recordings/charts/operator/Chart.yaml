apiVersion: v2
name: operator
description: A controller with a CRD, RBAC and a webhook, for the tests with the real Helm.
version: 1.0.0
