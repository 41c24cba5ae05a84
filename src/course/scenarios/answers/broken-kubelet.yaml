service:
  right:
    enable and reboot:
      - ssh worker-1 systemctl enable kubelet
      - fault:
          kind: restart
          target: worker-1
          how: power
  wrong:
    only start it: ssh worker-1 systemctl start kubelet
    delete the Node: kubectl delete node worker-1

config:
  right:
    let systemd restart it: ssh worker-2 sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml
  wrong:
    restart it: ssh worker-2 systemctl restart kubelet
    delete the line: ssh worker-2 "sed -i /clientCAFile/d /var/lib/kubelet/config.yaml; systemctl restart kubelet"

address:
  right:
    the address of the machine: ssh worker-3 "sed -i s/10.0.0.10:6553/10.0.0.11:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet"
  wrong:
    no restart: ssh worker-3 sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf
