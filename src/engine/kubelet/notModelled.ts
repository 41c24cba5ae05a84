import { POD_SPEC } from '../api/core/pod/fields.ts';
import type { Pod } from '../api/core/pod/fields.ts';
import type { Struct } from '../api/fields/Field.ts';
import { containersOf } from './podSpec.ts';
import { isDaemon } from './runtime/daemons.ts';

/** Values that equal the default behaviour. */
const NOTHING: Readonly<Record<string, unknown>> = {
  allowPrivilegeEscalation: true,
  hostUsers: true,
  mountPropagation: 'None',
  procMount: 'Default',
};

function isEmpty(name: string, value: unknown): boolean {
  if (value === undefined || value === null || value === false || value === '') return true;
  if (typeof value === 'object') return Object.keys(value).length === 0;
  return NOTHING[name] === value;
}

/** Collects the paths of set fields that their Struct marks as stored only. */
function fieldsOf(s: Struct, value: object, path: string, out: Set<string>): void {
  for (const name in value) {
    const v = (value as Readonly<Record<string, unknown>>)[name];
    const f = s.fields[name];
    if (!f || (f.notModelled ? isEmpty(name, v) : typeof v !== 'object' || v === null)) continue;
    const at = path === '' ? name : `${path}.${name}`;
    if (f.notModelled) {
      out.add(at);
      continue;
    }
    const inner = f.struct ?? f.of?.struct;
    if (!inner) continue;
    const items = f.type === 'list' ? (v as readonly object[]) : [v as object];
    for (const item of items) fieldsOf(inner(), item, at, out);
  }
}

/** Returns the names of the features that a Pod uses and this kubelet does not model. */
export function notModelled(pod: Pod): readonly string[] {
  const out = new Set<string>();
  fieldsOf(POD_SPEC, pod.spec ?? {}, '', out);
  if (pod.spec?.os?.name === 'linux') out.delete('os');
  // The cluster's own programs work without their privileges, so these are not reported.
  const own = containersOf(pod).every((c) => isDaemon(c.image ?? ''));
  return own ? [...out].filter((path) => !path.includes('securityContext.')) : [...out];
}
