/**
 * Marks a Service whose external IP is a node's own, in place of the host ports of minikube's Pod.
 * The ipvs mode would otherwise bind that address on every other node, and cut them off from it.
 */
export const HOST_PORT_ANNOTATION = 'kubarium/in-place-of-host-ports';
