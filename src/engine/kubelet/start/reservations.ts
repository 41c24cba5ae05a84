import { goBool } from '../../go/flags.ts';
import {
  addQuantities,
  canonicalQuantity,
  compareQuantities,
  quantityError,
} from '../../api/quantity.ts';
import type { Texts } from './KubeletSettings.ts';
import { DEFAULT_EVICTION } from './KubeletSettings.ts';
import type { Startup } from './Startup.ts';

const SIGNAL =
  /^(?:(?:allocatableM|m)emory|pid)\.available$|^(?:node|image|container)fs\.(?:available|inodesFree)$/;

/** Models: pkg/kubelet/eviction parseThresholdStatement */
function thresholdError(signal: string, value: string): string | undefined {
  if (!SIGNAL.test(signal)) return `unsupported eviction signal ${signal}`;
  if (value.endsWith('%')) {
    const digits = value.slice(0, -1);
    const percent = Number(digits || NaN);
    if (isNaN(percent)) return `strconv.ParseFloat: parsing "${digits}": invalid syntax`;
    const bound = percent < 0 ? '>= 0%' : percent > 100 ? '<= 100%' : undefined;
    return bound && `eviction percentage threshold ${signal} must be ${bound}: ${value}`;
  }
  if (canonicalQuantity(value) === undefined) return quantityError(value);
  if (compareQuantities(value, '0') > 0) return undefined;
  return `eviction threshold ${signal} must be positive: ${value}`;
}

/** Returns the hard eviction thresholds. Given ones replace all defaults, unless these are merged. */
export function readThresholds(start: Startup): Texts {
  if (!start.has('evictionHard')) return start.has('config') ? DEFAULT_EVICTION : {};
  const merges =
    !start.isFlag('evictionHard') && goBool(start.text('mergeDefaultEvictionSettings'));
  const all = Object.entries({ ...(merges && DEFAULT_EVICTION), ...start.map('evictionHard') });
  for (const [signal, value] of all) {
    const error = thresholdError(signal, value);
    if (error) start.fail('value', `failed to run Kubelet: ${error}`, start.place('evictionHard'));
  }
  return Object.fromEntries(all.filter(([, value]) => value !== '0%' && value !== '100%'));
}

/** Models: cmd/kubelet/app/server.go parseResourceList */
function reservationError(resource: string, amount: string): string | undefined {
  if (!/^(?:cpu|memory|ephemeral-storage|pid)$/.test(resource))
    return `cannot reserve "${resource}" resource`;
  if (canonicalQuantity(amount) === undefined)
    return `failed to parse quantity "${amount}" for "${resource}" resource: ${quantityError(amount)}`;
  if (compareQuantities(amount, '0') >= 0) return undefined;
  return `resource quantity for "${resource}" cannot be negative: ${amount}`;
}

/** Returns the sum of the resources that are reserved for Kubernetes and for the system. */
export function readReserved(start: Startup): Texts {
  const sum: Record<string, string> = {};
  for (const owner of ['kube', 'system']) {
    const key = `${owner}Reserved`;
    for (const [resource, amount] of Object.entries(start.map(key))) {
      const error = reservationError(resource, amount);
      const text = `failed to run Kubelet: --${owner}-reserved value failed to parse: ${error}`;
      if (error) start.fail('value', text, start.place(key));
      sum[resource] = sum[resource] ? addQuantities(sum[resource], amount) : amount;
    }
  }
  return sum;
}
