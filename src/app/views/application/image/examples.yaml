- picture: { show: image, subject: Pod/default/client }
  shows: busybox
