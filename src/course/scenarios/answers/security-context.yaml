refuse:
  observed: CreateContainerConfigError
  right:
    another image of root:
      edit: worker
      replace:
        busybox:1.36: ubuntu:20.04
  wrong:
    without the setting:
      edit: worker
      replace:
        'runAsNonRoot: true': 'runAsNonRoot: false'

user:
  right:
    the user for the whole Pod: kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"securityContext":{"runAsUser":1000},"containers":[{"name":"worker","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
  wrong:
    allow root: kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker","securityContext":{"runAsNonRoot":false,"readOnlyRootFilesystem":true}}]}}}}'
    a user that looks equal: kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker","securityContext":{"runAsUser":10000,"readOnlyRootFilesystem":true}}]}}}}'
    only the user:
      edit: worker
      replace:
        'runAsNonRoot: true': 'runAsUser: 1000'
