# origin de6af1d2 revision 1798957748619 checksum db0dfca4
id: notes-101
title:
  en: A site of notes
  ko: 메모 사이트
edition: 2
chapters:
  - id: site
    title: The site
    question: What does the site need?
    understand:
      - talk.yaml
    build:
      - first.yaml
      - second.yaml
  - use: services
files:
  talk.yaml: |
    id: talk
    title: Notes
    chapters:
      - title: Notes
        start: { cluster: small }
        steps:
          - { id: make, kind: do, text: A ConfigMap holds a note., do: [run: kubectl create configmap note] }
          - { id: recap, kind: recap, text: Summary, points: [Notes are data.], recalls: make }
  first.yaml: |
    id: first
    title: Write a note
    project: site
    start: { cluster: small }
    tasks:
      - id: write
        text: Write the ConfigMap `note`.
        example: 'kind: ConfigMap'
        files: { site/note.yaml: '' }
        open: site/note.yaml
        check: [get: configmap/note, inFiles: [configmaps]]
        writes:
          site/note.yaml: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: note } }'
        solution: [run: kubectl apply -f site/]
  second.yaml: |
    id: second
    title: Delete the note
    project: site
    start: { cluster: small, check: [get: configmap/note] }
    files:
      site/note.yaml: '{ apiVersion: v1, kind: ConfigMap, metadata: { name: note } }'
    tasks:
      - id: delete
        text: Delete the ConfigMap `note`.
        open: site/note.yaml
        check: [{ sent: 'DELETE .*/configmaps/note', response: ^2 }]
        solution: [run: kubectl delete configmap note]
