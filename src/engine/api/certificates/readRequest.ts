import { base64Decode } from '../../go/base64.ts';
import { elementsOf, derFields, hexOf } from './der.ts';
import { fromPem, pemBytes } from './placeholders.ts';
import { alternativeName, distinguishedName } from './readPem.ts';

const LABEL = 'CERTIFICATE REQUEST';

/** The object identifiers of extensionRequest and subjectAltName. */
const EXTENSIONS = '2a864886f70d01090e';
const NAMES = '551d11';

/** Returns the subject and the alternative names in `spec.request`: a PKCS #10 request or a placeholder. */
export function readRequest(request: string): { subject: string; names: readonly string[] } {
  const pem = base64Decode(request);
  const placeholder = fromPem(LABEL, pem);
  if (placeholder) return { subject: placeholder.subject ?? '', names: placeholder.names ?? [] };
  const [, subject, , attributes] = elementsOf(derFields(pemBytes(LABEL, pem))[0]);
  const entry = (list: typeof subject, id: string) =>
    elementsOf(list)
      .map(elementsOf)
      .find(([type]) => hexOf(type) === id)
      ?.at(-1);
  const names = entry(elementsOf(entry(attributes, EXTENSIONS))[0], NAMES);
  return {
    subject: distinguishedName(subject),
    names: derFields(names?.content).map(alternativeName),
  };
}
