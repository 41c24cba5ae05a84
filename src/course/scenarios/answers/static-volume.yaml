volume:
  right:
    both modes:
      edit: photos
      replace:
        '- ReadWriteOnce': "- ReadWriteOnce\n    - ReadWriteMany"
  wrong:
    unchanged:
      apply: photos

claim:
  observed: class
  right:
    the size of the volume:
      edit: uploads
      replace:
        3Gi: 5Gi
  wrong:
    another name:
      edit: uploads
      replace:
        'name: uploads': 'name: photos'

bind:
  right:
    change the class of the volume and reserve it: kubectl patch pv photos -p '{"spec":{"storageClassName":"standard","claimRef":{"namespace":"default","name":"uploads"}}}'
  wrong:
    too large:
      - kubectl delete pvc uploads --wait=false
      - wait: 1s
      - edit: manual-uploads
        replace:
          3Gi: 8Gi

share:
  right:
    with content:
      - apply: pods
      - wait: 15s
      - kubectl exec writer -- sh -c 'echo meow > /uploads/cat.jpg'
  wrong:
    outside the volume:
      - apply: pods
      - wait: 15s
      - kubectl exec writer -- touch /tmp/cat.jpg

release:
  right:
    everything: kubectl delete pods,pvc --all --wait=false
  wrong:
    keep the Pods: kubectl delete pvc uploads --wait=false

recover:
  right:
    write the volume again:
      - kubectl delete pv photos --wait=false
      - wait: 1s
      - apply: shared-photos
      - apply: recovery
  wrong:
    only a new claim:
      apply: recovery
