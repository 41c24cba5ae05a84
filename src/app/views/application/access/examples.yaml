- picture: { show: access, access: { verb: delete, resource: nodes, namespace: '' } }
  shows: cluster-admin
- picture: { show: access, subject: ServiceAccount/default/ci }
  shows: viewers
  do: [run: kubectl create rolebinding viewers --clusterrole=view --serviceaccount=default:ci]
