import { base64Decode } from '../../../go/base64.ts';
import { elementsOf, derFields, hexOf } from './der.ts';
import { fromPem, pemBytes, subjectValues } from './placeholders.ts';

const LABEL = 'CERTIFICATE REQUEST';
/** The object identifier 2.5.4.10. */
const ORGANIZATION = '55040a';

/** Returns the organizations in the subject of `spec.request`: a PKCS #10 request or a placeholder. */
export function requestedGroups(request: string): readonly string[] {
  const pem = base64Decode(request);
  const placeholder = fromPem(LABEL, pem);
  if (placeholder) return subjectValues(placeholder, 'O');
  const [, subject] = elementsOf(derFields(pemBytes(LABEL, pem))[0]);
  return elementsOf(subject)
    .flatMap((set) => elementsOf(set).map(elementsOf))
    .flatMap(([type, value]) => (hexOf(type) === ORGANIZATION ? (value?.content ?? '') : []));
}
