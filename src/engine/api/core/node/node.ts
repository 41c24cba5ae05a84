import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import { defaultQuantities } from '../../meta/defaultQuantities.ts';
import { dns1123Subdomain } from '../../meta/names.ts';
import { mapField, withoutField } from '../../meta/setDefaults.ts';
import type { Node, NodeStatus } from './fields.ts';
import { NODE_FIELDS } from './fields.ts';
import { NODE_TABLE } from './table.ts';
import { nodeWarnings, validateNode, validateNodeChange, validateNodeUpdate } from './validate.ts';

/** Keeps `podCIDR` and the first of `podCIDRs` equal. Models: core/v1/conversion.go */
function withCIDRs(o: Node): Node {
  const { podCIDR, podCIDRs } = o.spec ?? {};
  if (podCIDR && podCIDRs?.[0] !== podCIDR)
    return { ...o, spec: { ...o.spec, podCIDRs: [podCIDR] } };
  if (podCIDR || !podCIDRs?.[0]) return o;
  return { ...o, spec: { ...o.spec, podCIDR: podCIDRs[0] } };
}

/** Drops `configSource`: kubelets no longer read their configuration from the API. */
function withoutConfig(o: Node): Node {
  if (!o.spec?.configSource) return o;
  const { configSource: _, ...spec } = o.spec;
  return { ...o, spec };
}

/** Models: pkg/registry/core/node/strategy.go */
export const NODE: Kind = kind<Node>({
  group: '',
  version: 'v1',
  kind: 'Node',
  resource: 'nodes',
  shortNames: ['no'],
  namespaced: false,
  fields: NODE_FIELDS,
  validateName: dns1123Subdomain,
  defaults: (given) => {
    const quantities = (st: NodeStatus): NodeStatus =>
      mapField(mapField(st, 'capacity', defaultQuantities), 'allocatable', defaultQuantities);
    const o = mapField(withCIDRs(given), 'status', quantities);
    const { capacity, allocatable } = o.status ?? {};
    if (!capacity || allocatable) return o;
    return { ...o, status: { ...o.status, allocatable: capacity } };
  },
  prepareForCreate: (o) => mapField(withoutConfig(o), 'status', (st) => withoutField(st, 'config')),
  prepareForUpdate: (o, old) => ({ ...withoutConfig(o), status: old.status ?? {} }),
  prepareForStatusUpdate: (o, old) => ({ ...o, spec: old.spec ?? {} }),
  selectable: { 'spec.unschedulable': (o) => String(o.spec?.unschedulable ?? false) },
  validate: validateNode,
  validateUpdate: validateNodeUpdate,
  validateStatusUpdate: validateNodeChange,
  warnings: nodeWarnings,
  table: NODE_TABLE,
});
