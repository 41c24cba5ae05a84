save:
  right:
    in the Pod of etcd:
      - p=/etc/kubernetes/pki/etcd; kubectl exec -n kube-system etcd-cp-1 -- etcdctl --cacert $p/ca.crt --cert $p/server.crt --key $p/server.key snapshot save /var/lib/etcd/b.db
      - ssh cp-1 mv /var/lib/etcd/b.db /opt/backup.db
  wrong:
    a list of objects: kubectl get all -o yaml | ssh cp-1 'cat > /opt/backup.db'

accident:
  right:
    in the other order:
      - kubectl delete deployment shop
      - kubectl run later --image=nginx:1.27
  wrong:
    delete only the Pods:
      - kubectl run later --image=nginx:1.27
      - kubectl delete pods -l app=shop --wait=false

restore:
  observed: 'false'
  right:
    into the old directory, with the control plane stopped:
      - ssh cp-1 'mv /etc/kubernetes/manifests/*.yaml /tmp/'
      - wait: 3s
      - ssh cp-1 'mv /var/lib/etcd /var/lib/etcd.old; etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd; mv /tmp/*.yaml /etc/kubernetes/manifests/'
  wrong:
    create it by hand: kubectl create deployment shop --image=traefik/whoami:v1.11 --replicas=2
    leave the manifest: ssh cp-1 etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored
