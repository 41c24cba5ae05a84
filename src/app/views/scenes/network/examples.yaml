- picture: { scene: network }
  shows: client
  do: [run: "kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- zeta; done'"]
