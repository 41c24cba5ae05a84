import type { FieldError } from '../../meta/FieldError.ts';
import { invalid, required } from '../../meta/FieldError.ts';
import { dns1035Label } from '../../meta/names.ts';
import type { DefinitionNames } from './fields.ts';

/** Reports all errors of one name as a single error. */
function check(value: string, path: string, out: FieldError[], before = ''): void {
  const wrong = dns1035Label(before === '' ? value : value.toLowerCase());
  if (wrong.length > 0) out.push(invalid(path, value, before + wrong.join(',')));
}

const MIXED = 'may have mixed case, but should otherwise match: ';

/** Models: ValidateCustomResourceDefinitionNames, with what is required of a spec */
export function checkNames(n: DefinitionNames, path: string, out: FieldError[]): void {
  const { plural = '', singular = '', kind = '', listKind = '' } = n;
  for (const [k, v] of Object.entries({ plural, singular, kind, listKind })) {
    if (v === '') out.push(required(`${path}.${k}`));
  }
  if (plural !== '') check(plural, `${path}.plural`, out);
  if (singular !== '') check(singular, `${path}.singular`, out);
  if (kind !== '') check(kind, `${path}.kind`, out, MIXED);
  if (listKind !== '') check(listKind, `${path}.listKind`, out, MIXED);
  n.shortNames?.forEach((v, i) => check(v, `${path}.shortNames[${i}]`, out));
  if (kind !== '' && kind === listKind) {
    out.push(invalid(`${path}.listKind`, listKind, 'kind and listKind may not be the same'));
  }
  n.categories?.forEach((v, i) => check(v, `${path}.categories[${i}]`, out));
}
