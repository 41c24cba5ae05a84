import { parseKey } from '../../../protocol/keys.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { Application } from '../../../protocol/application.ts';

/** Generated names differ between versions, so `Pod/shop/web` also finds `web-6d4b7-x2k9p`. */
export function podNamed(facts: Application | undefined, key: string): string | undefined {
  const keys = facts?.namespaces.flatMap((n) =>
    n.workloads.flatMap((w) => w.pods.map((p) => p.key)),
  );
  return keys?.find((k) => k === key) ?? keys?.find((k) => k.startsWith(`${key}-`));
}

/** Reads the application around an object, and completes the object's key if it is a Pod with a generated name. */
export async function readApplication(order: SendOrder, key: string) {
  const { facts } = await order({ ask: 'application', open: [parseKey(key).namespace], known: 0 });
  return { application: facts, key: podNamed(facts, key) ?? key };
}
