import { namespaceOf, useContextOf } from './contextStore.ts';

/** Returns the kubectl commands for the log and a shell of a Pod, or of one of its containers. */
export function usePodCommands(
  pod: { readonly namespace: string; readonly name: string },
  container?: string,
): { readonly logs: string; readonly shell: string } {
  const current = useContextOf(namespaceOf);
  const place = pod.namespace === current ? pod.name : `-n ${pod.namespace} ${pod.name}`;
  const target = container ? `${place} -c ${container}` : place;
  return { logs: `kubectl logs ${target}`, shell: `kubectl exec -it ${target} -- sh` };
}
