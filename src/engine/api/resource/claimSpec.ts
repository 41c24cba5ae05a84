import type { FieldError } from '../meta/FieldError.ts';
import { invalidEach, required } from '../meta/FieldError.ts';
import { dns1123Label } from '../meta/names.ts';
import { mapField, mapList } from '../meta/setDefaults.ts';
import type { ResourceClaimSpec } from './fields.ts';

function withCount<T extends { readonly allocationMode?: string; readonly count?: number }>(
  r: T,
): T {
  return r.allocationMode === 'All' ? r : { allocationMode: 'ExactCount', count: 1, ...r };
}

/** Models: pkg/apis/resource/v1/defaults.go */
export function defaultClaimSpec(spec: ResourceClaimSpec): ResourceClaimSpec {
  return mapField(spec, 'devices', (devices) =>
    mapList(devices, 'requests', (r) =>
      mapList(mapField(r, 'exactly', withCount), 'firstAvailable', withCount),
    ),
  );
}

/** Checks the names and the form of a claim's requests. */
export function validateClaimSpec(
  spec: ResourceClaimSpec | undefined,
  path: string,
): readonly FieldError[] {
  const out: FieldError[] = [];
  spec?.devices?.requests?.forEach(({ name = '', exactly, firstAvailable }, i) => {
    const at = `${path}.devices.requests[${i}]`;
    invalidEach(out, `${at}.name`, name, dns1123Label(name));
    if (!exactly === !firstAvailable)
      out.push(required(at, 'exactly one of `exactly` or `firstAvailable` is required'));
    else if (exactly && !exactly.deviceClassName)
      out.push(required(`${at}.exactly.deviceClassName`));
  });
  return out;
}
