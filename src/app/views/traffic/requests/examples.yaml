- picture: { view: requests }
  shows: zeta
  do: [run: "kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- zeta; done'"]
- picture: { view: picks }
  shows: iptables
  do: [run: "kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- zeta; done'"]
