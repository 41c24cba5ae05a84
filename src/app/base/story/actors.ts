/** `cp-1/etcd` → `etcd`. */
export function binaryOf(actor: string): string {
  return actor.slice(actor.indexOf('/') + 1);
}

/** `cp-1/etcd` → `cp-1`. */
export function machineOf(actor: string): string {
  return actor.slice(0, actor.indexOf('/'));
}

/** A Pod that calls the API, or that answers as a webhook. */
export function isPod(actor: string): boolean {
  return actor.includes('/Pod ');
}

/** A client outside the cluster. */
export function isClient(actor: string): boolean {
  return machineOf(actor) === 'client';
}
