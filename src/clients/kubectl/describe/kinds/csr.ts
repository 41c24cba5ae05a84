import { conditionText } from '../../../../engine/api/certificates/certificatesigningrequest/conditions.ts';
import { subjectValues } from '../../../../engine/api/certificates/placeholders.ts';
import { readRequest } from '../../../../engine/api/certificates/readRequest.ts';
import { humanDuration } from '../../../../engine/api/meta/humanDuration.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { labelsText } from '../../../../engine/api/print/Table.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import { labelsAt, numberAt, textAt } from '../../print/read.ts';
import { longTime, writeLines } from '../common.ts';
import type { Describing } from '../Describer.ts';
import { describeEvents } from '../events.ts';

const ATTRIBUTES = {
  O: 'Organization',
  OU: 'Organizational Unit',
  C: 'Country',
  L: 'Locality',
  ST: 'Province',
};

const NAME_TYPES = { DNS: 'DNS Names', email: 'Email Addresses', URI: 'URIs', IP: 'IP Addresses' };

/** Models: kubectl pkg/describe describeCertificateSigningRequest */
export async function describeCertificateSigningRequest(
  d: Describing,
  o: KubeObject,
): Promise<void> {
  const { w } = d;
  const request = readRequest(textAt(o, 'spec.request'));
  const seconds = numberAt(o, 'spec.expirationSeconds');
  const list = (title: string, values: readonly string[]): void => {
    if (values.length > 0) writeLines(w, title, values, '\t');
  };
  w.field(0, 'Name', textAt(o, 'metadata.name'));
  w.field(0, 'Labels', labelsText(labelsAt(o, 'metadata.labels')));
  w.field(0, 'Annotations', labelsText(labelsAt(o, 'metadata.annotations')));
  w.field(0, 'CreationTimestamp', longTime(textAt(o, 'metadata.creationTimestamp')));
  w.field(0, 'Requesting User', textAt(o, 'spec.username'));
  w.field(0, 'Signer', textAt(o, 'spec.signerName'));
  if (seconds !== undefined) w.field(0, 'Requested Duration', humanDuration(seconds * SECOND));
  w.field(0, 'Status', conditionText(o));
  w.write(0, 'Subject:\n');
  list('Common Name', [subjectValues(request, 'CN').at(-1) ?? '']);
  list('Serial Number', [subjectValues(request, 'serialNumber').at(-1) ?? '']);
  for (const [name, title] of Object.entries(ATTRIBUTES)) list(title, subjectValues(request, name));
  if (request.names.length > 0) w.write(0, 'Subject Alternative Names:\n');
  for (const [type, title] of Object.entries(NAME_TYPES)) {
    const own = request.names.filter((name) => name.startsWith(`${type}:`));
    list(
      title,
      own.map((name) => name.slice(type.length + 1)),
    );
  }
  await describeEvents(d, o);
}
