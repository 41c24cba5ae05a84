import type { Kind } from '../../Kind.ts';
import { kind } from '../../Kind.ts';
import type { FieldError } from '../../meta/FieldError.ts';
import { invalid } from '../../meta/FieldError.ts';
import { mapField, setPointers } from '../../meta/setDefaults.ts';
import { statusStrategy } from '../../meta/specStrategy.ts';
import { pathSegment } from '../../meta/validateObjectMeta.ts';
import type { APIService } from './fields.ts';
import { API_SERVICE_FIELDS } from './fields.ts';
import { API_SERVICE_TABLE } from './table.ts';

const LOCAL = {
  type: 'Available',
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
};

function validate(o: APIService): readonly FieldError[] {
  const out: FieldError[] = [];
  const { group = '', version = '' } = o.spec ?? {};
  if (o.metadata?.name !== `${version}.${group}`) {
    const detail = `must be \`spec.version+"."+spec.group\`: "${version}.${group}"`;
    out.push(invalid('metadata.name', o.metadata?.name, detail));
  }
  for (const [field, max] of [
    ['groupPriorityMinimum', 20_000],
    ['versionPriority', 1000],
  ] as const) {
    const n = o.spec?.[field] ?? 0;
    if (n <= 0 || n > max)
      out.push(invalid(`spec.${field}`, n, `must be positive and less than ${max}`));
  }
  return out;
}

/** Models: the registry strategy of apiregistration/v1 APIService */
export const API_SERVICE: Kind = kind<APIService>({
  group: 'apiregistration.k8s.io',
  version: 'v1',
  kind: 'APIService',
  resource: 'apiservices',
  namespaced: false,
  fields: API_SERVICE_FIELDS,
  validateName: pathSegment,
  noInformer: true,
  categories: ['api-extensions'],
  unconditionalUpdate: false,
  validate,
  defaults: (o) =>
    mapField(o, 'spec', (s) => mapField(s, 'service', (x) => setPointers(x, { port: 443 }))),
  ...statusStrategy<APIService>(API_SERVICE_FIELDS),
  prepareForCreate(o) {
    const lastTransitionTime = o.metadata?.creationTimestamp ?? '';
    return {
      ...o,
      status: o.spec?.service ? {} : { conditions: [{ ...LOCAL, lastTransitionTime }] },
    };
  },
  table: API_SERVICE_TABLE,
});
