- picture: { inside: Pod/default/client }
  shows: busybox
