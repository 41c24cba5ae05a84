id: chapters
title:
  en: More lessons
  ko: 추가 수업
about:
  en: Lessons that were written for the chapters of the course.
  ko: 각 장의 내용에 맞춰 만든 수업입니다.
lessons:
  - undeletable-pod.yaml
  - helm-repository.yaml
  - static-volume.yaml
  - cloud-disk.yaml
  - build-image.yaml
  - wrong-class.yaml
  - write-controller.yaml
  - webhook.yaml
  - no-new-pods.yaml
