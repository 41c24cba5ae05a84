// How a user's values, a chart's defaults and those of its subcharts combine.
// Models: helm pkg/chart/common/util coalesce.go

import { plainText, sprintf } from '../../../../engine/go/template/formatValues.ts';
import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import { isDict, setKey, valueAt } from '../../../../engine/go/template/templateValues.ts';
import { deepCopy } from '../functions/dicts.ts';
import type { Log } from '../messages.ts';
import type { Chart } from './Chart.ts';

/** How values are combined. */
export interface Combining {
  readonly log: Log;
  /** Without this, a null removes the default that it meets. */
  readonly keepsNull?: boolean;
  /** The place of the map, for warnings. */
  readonly path?: string;
}

type Defaults = Pick<Chart, 'metadata' | 'values' | 'subcharts'>;

const below = (how: Combining, key: string): Combining & { path: string } => ({
  ...how,
  path: how.path ? `${how.path}.${key}` : key,
});

/** Adds to `values` what only `defaults` has, and returns it. */
export function fillValues(values: Dict, defaults: Dict, how: Combining): Dict {
  for (const [key, fallback] of Object.entries(defaults)) {
    const [own, inner] = [valueAt(values, key), below(how, key)];
    if (own === undefined) setKey(values, key, fallback);
    else if (own === null || fallback === null) {
      if (fallback !== null && !how.keepsNull) delete values[key];
    } else if (isDict(own) && isDict(fallback)) fillValues(own, fallback, inner);
    else if (isDict(fallback))
      how.log(
        'INFO',
        `warning: cannot overwrite table with non table for ${inner.path} (${plainText(fallback)})`,
      );
    else if (isDict(own))
      how.log(
        'INFO',
        `warning: destination for ${inner.path} is a table. Ignoring non-table value (${plainText(fallback)})`,
      );
  }
  return values;
}

function withoutNulls(v: unknown): unknown {
  if (!isDict(v)) return v;
  return Object.fromEntries(
    Object.entries(v).flatMap(([key, x]) => (x === null ? [] : [[key, withoutNulls(x)]])),
  );
}

function addDefaults(values: Dict, chart: Defaults, how: Combining): void {
  for (const [key, given] of Object.entries(deepCopy(chart.values))) {
    const own = valueAt(values, key);
    // A null below a subchart's name is kept until it meets that subchart's defaults.
    const isSubchart =
      own !== undefined && chart.subcharts.some((sub) => sub.metadata.name === key);
    const inner = { ...below(how, key), keepsNull: how.keepsNull || isSubchart };
    const fallback = inner.keepsNull ? given : withoutNulls(given);
    if (own === undefined) {
      if (fallback !== null || how.keepsNull) setKey(values, key, fallback);
    } else if (own === null && !how.keepsNull) delete values[key];
    else if (isDict(own) && isDict(fallback)) fillValues(own, fallback, inner);
    else if (isDict(own) && fallback !== null)
      how.log('INFO', `warning: skipped value for ${inner.path}: Not a table.`);
  }
}

/** A parent's globals win over those given for the subchart. */
function passGlobals(parent: Dict, child: Dict, how: Combining): void {
  const [own, given] = [child, parent].map((m) => (Object.hasOwn(m, 'global') ? m['global'] : {}));
  if (!isDict(own) || !isDict(given)) {
    const side = isDict(own) ? 'source' : 'destination';
    return how.log('INFO', `warning: skipping globals because ${side} global is not a table.`);
  }
  for (const [key, value] of Object.entries(given)) {
    const old = valueAt(own, key);
    if (old !== undefined && isDict(old) !== isDict(value)) {
      const conflict = isDict(old)
        ? 'key %s is table. Skipping'
        : 'Conflict: cannot merge map onto non-map for %q. Skipping.';
      how.log('INFO', sprintf(conflict, [key]));
    } else if (!isDict(value)) setKey(own, key, value);
    else
      setKey(
        own,
        key,
        fillValues({ ...value }, (old ?? {}) as Dict, { ...below(how, key), keepsNull: true }),
      );
  }
  child['global'] = own;
}

function complete(values: Dict, chart: Defaults, outer: Combining): Dict {
  const how = below(outer, chart.metadata.name);
  addDefaults(values, chart, how);
  for (const sub of chart.subcharts) {
    const { name } = sub.metadata;
    const own = Object.hasOwn(values, name) ? values[name] : {};
    if (!isDict(own)) throw new Error(sprintf('type mismatch on %s: %t', [name, own]));
    passGlobals(values, own, how);
    setKey(values, name, complete(own, sub, how));
  }
  return values;
}

/** Returns the values that templates see, with those of each subchart below its name. */
export function computedValues(chart: Defaults, given: Dict, how: Combining): Dict {
  return complete(deepCopy(given), chart, how);
}
