import type { Certificate } from '../../../engine/api/certificates/Certificate.ts';
import type { Placeholder } from '../../../engine/api/certificates/placeholders.ts';
import { toPem } from '../../../engine/api/certificates/placeholders.ts';
import { coversByCommonName, coversName } from '../../../engine/api/certificates/verify.ts';
import { opensslTime } from '../../../engine/network/client/tlsOutput.ts';
import type { ToolContext } from '../../../engine/shell/Tool.ts';
import { NotModelled } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Extensions } from './extensions.ts';
import { PUBLIC_KEY, REQUEST } from './pemFiles.ts';
import { alternativeNameText, subjectText } from './names.ts';

const KEPT = ['basicConstraints', 'subjectAltName'];
const MISSING = '        not modelled: public key, other extensions and signature\n';

function extensionText({ isCA, names = [] }: Extensions, wanted = KEPT, indent = 0): string {
  const other = wanted.find((name) => !KEPT.includes(name));
  if (other !== undefined) throw new NotModelled(`the extension ${other}`);
  const list = names.map(alternativeNameText).join(', ');
  const lines = [
    ...(isCA && wanted.includes(KEPT[0]!)
      ? ['X509v3 Basic Constraints: critical', '    CA:TRUE']
      : []),
    ...(list && wanted.includes(KEPT[1]!)
      ? ['X509v3 Subject Alternative Name: ', `    ${list}`]
      : []),
  ];
  return lines.map((line) => `${' '.repeat(indent)}${line}\n`).join('');
}

function certificateText(facts: Certificate): string {
  const extensions = extensionText(facts, KEPT, 12);
  return `Certificate:
    Data:
        Issuer: ${subjectText(facts.issuer)}
        Validity
            Not Before: ${opensslTime(facts.from)}
            Not After : ${opensslTime(facts.until)}
        Subject: ${subjectText(facts.subject)}
${extensions && `        X509v3 extensions:\n${extensions}`}${MISSING}`;
}

function fieldText(
  c: ToolContext,
  facts: Certificate,
  [option, value]: Options['given'][number],
): string {
  const [from, until] = [
    `notBefore=${opensslTime(facts.from)}\n`,
    `notAfter=${opensslTime(facts.until)}\n`,
  ];
  switch (option) {
    case 'subject':
    case 'issuer':
      return `${option}=${subjectText(facts[option])}\n`;
    case 'startdate':
      return from;
    case 'enddate':
      return until;
    case 'dates':
      return from + until;
    case 'pubkey':
      if (facts.isReal) throw new NotModelled('the public key of a real certificate');
      return toPem(PUBLIC_KEY, { key: facts.key });
    case 'text':
      return certificateText(facts);
    case 'ext': {
      const text = extensionText(facts, value.split(','));
      if (text === '') c.err('No extensions in certificate\n');
      return text;
    }
    default:
      return '';
  }
}

/** Prints the fields that the options select, and the PEM unless `-noout` is given. Returns the exit code. */
export function printCertificate(
  c: ToolContext,
  o: Options,
  facts: Certificate,
  pem: string,
): number {
  let text = o.given.map((option) => fieldText(c, facts, option)).join('');
  const host = o.value('checkhost');
  const isOther =
    host !== undefined && !coversName(facts, host) && !coversByCommonName(facts, host);
  if (host !== undefined)
    text += `Hostname ${host} does ${isOther ? 'NOT ' : ''}match certificate\n`;
  const expires = o.has('checkend') && facts.until < c.now + o.number('checkend', 0) * SECOND;
  if (o.has('checkend')) text += `Certificate will ${expires ? '' : 'not '}expire\n`;
  else if (!o.has('noout')) text += pem;
  c.files.write(o.value('out') ?? '/dev/stdout', text);
  return isOther || expires ? 1 : 0;
}

/** Like `printCertificate`, for a request. */
export function printRequest(c: ToolContext, o: Options, request: Placeholder): void {
  const subject = subjectText(request.subject ?? '');
  const extensions = `        Attributes:\n            Requested Extensions:\n${extensionText(request, KEPT, 16)}`;
  const parts = [
    o.has('text') &&
      `Certificate Request:\n    Data:\n        Subject: ${subject}\n${extensions}${MISSING}`,
    o.has('subject') && `subject=${subject}\n`,
    !o.has('noout') && toPem(REQUEST, request),
  ];
  c.files.write(o.value('out') ?? '/dev/stdout', parts.filter(Boolean).join(''));
}
