import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import { takes, typed } from '../../../../engine/go/template/templateValues.ts';

/**
 * Returns a map with the type of `.` and `.Values`, which `dig` refuses. It shares its content with
 * `base`: a subchart's `.Values` is also an entry of its parent's.
 */
export function asValues(base: Dict): Dict {
  const methods = { AsMap: takes('', () => base) };
  const lacks = 'Encode PathValue Table YAML';
  return typed(new Proxy(base, {}), { name: 'common.Values', base, methods, lacks });
}
