import { formatMemory } from '../../../base/kit/formatUsage.ts';

/** Formats an amount of a resource: CPUs, bytes with a binary unit, or a count. */
export function amountText(resource: string, amount: number): string {
  if (resource === 'cpu') return String(amount / 1000);
  const bytes =
    ['memory', 'ephemeral-storage'].includes(resource) || resource.startsWith('hugepages-');
  return bytes ? formatMemory(amount) : String(amount);
}

/** Returns the name of a resource in a sentence. */
export function resourceName(resource: string): string {
  return resource === 'cpu' ? 'CPU' : resource;
}
