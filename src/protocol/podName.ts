/** Matches what a controller adds to its workload's name: a hash or a number, and a random end. */
const GENERATED = /^(?:-[a-z\d]+)*-([a-z\d]{5})$/;

/** Returns the end that distinguishes the Pods of a workload, `…hfk9x`; '' if the name has no random end. */
export function podNameEnd(name: string, workload: string): string {
  const end = name.startsWith(workload) && GENERATED.exec(name.slice(workload.length))?.[1];
  return end ? `…${end}` : '';
}

/** Returns a Pod's short name, `web…hfk9x`. A name without a hash is already as short, and stays whole. */
export function shortPodName(name: string, workload: string): string {
  const end = podNameEnd(name, workload);
  return end && name.length > workload.length + end.length ? workload + end : name;
}
