import { pemBlocks, readCertificates } from '../../../engine/api/certificates/readPem.ts';
import { certificateProblems } from '../../../engine/api/certificates/verify.ts';
import type { Finding } from '../../../engine/network/client/NetTask.ts';
import {
  opensslError,
  opensslTime,
  verifyErrors,
} from '../../../engine/network/client/tlsOutput.ts';
import type { NetAccess } from '../../../engine/network/client/tools/NetAccess.ts';
import {
  failureReason,
  parsePort,
  plainRequest,
} from '../../../engine/network/client/tools/NetAccess.ts';
import type { ToolContext, Wait } from '../../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { CERTIFICATE, readCertificate, readPem } from './pemFiles.ts';
import { subjectText } from './names.ts';

function authoritiesOf(c: ToolContext, o: Options): string {
  return o.has('CAfile') ? readPem(c, CERTIFICATE, o.value('CAfile')) : '';
}

/** `openssl verify`. */
export function verify(c: ToolContext, o: Options): number {
  const trust = { authorities: authoritiesOf(c, o) };
  const others = o
    .values('untrusted')
    .flatMap((path) => readCertificates(readPem(c, CERTIFICATE, path)));
  const codes = (o.operands.length > 0 ? o.operands : [undefined]).map((path) => {
    const { facts } = readCertificate(c, path);
    const errors = verifyErrors(certificateProblems([facts, ...others], '', c.now, trust));
    for (const [code, text] of errors)
      c.err(`${subjectText(facts.subject)}\nerror ${code} at 0 depth lookup: ${text}\n`);
    if (errors.length > 0) c.err(`error ${path ?? 'stdin'}: verification failed\n`);
    else c.out(`${path ?? 'stdin'}: OK\n`);
    return errors.length > 0 ? 2 : 0;
  });
  return Math.max(...codes);
}

function printSession(c: ToolContext, o: Options, { handshake }: Finding): void {
  const { chain, served, problems } = handshake!;
  const [subject, issuer] = [subjectText(chain[0]!.subject), subjectText(chain[0]!.issuer)];
  const errors = verifyErrors(problems);
  for (const [code, text] of errors)
    c.err(`depth=0 ${subject}\nverify error:num=${code}:${text}\nverify return:1\n`);
  const isAlone = problems.includes('unknownIssuer') && errors.length === 1 && chain.length === 1;
  const [code, text] = isAlone
    ? [21, 'unable to verify the first certificate']
    : (errors.at(-1) ?? [0, 'ok']);
  const pems = pemBlocks(served!.pem).map((block) => block.text);
  const links = chain.map(
    (link, i) =>
      ` ${i} s:${subjectText(link.subject)}\n   i:${subjectText(link.issuer)}\n` +
      `   v:NotBefore: ${opensslTime(link.from)}; NotAfter: ${opensslTime(link.until)}\n` +
      (o.has('showcerts') ? pems[i] : ''),
  );
  c.out(`CONNECTED(00000003)\n---\nCertificate chain\n${links.join('')}---\nServer certificate
${o.has('showcerts') ? '' : pems[0]}subject=${subject}\nissuer=${issuer}\n---
${code === 0 ? 'Verification: OK' : `Verification error: ${text}`}\n---
not modelled: ciphers, the session and data\nVerify return code: ${code} (${text})\n---\n`);
  c.err('DONE\n');
}

/** `openssl s_client`, as with empty input: it ends after the handshake. */
export function sClient(c: ToolContext, o: Options, net: NetAccess): Wait | number {
  const finding = c.result as Finding | undefined;
  if (!finding) {
    const [host = '', given = '443', ...more] = (
      o.value('connect') ??
      o.operands[0] ??
      'localhost:4433'
    ).split(':');
    if (more.length > 0) throw new NotModelled('IPv6 addresses');
    const port = parsePort(given);
    // No name is sent for an address.
    const origin = {
      host: o.has('noservername') ? '0.0.0.0' : (o.value('servername') ?? host),
      port,
    };
    const trust = { authorities: authoritiesOf(c, o), insecure: true };
    net.send(c.pid, plainRequest({ host, port, origin, tls: true, handshake: 'only', trust }));
    return {};
  }
  if (finding.connectedUs === 0) throw new ToolError(`connect error: ${failureReason(finding)}`);
  c.err(`Connecting to ${finding.ip}\n`);
  if (!finding.handshake?.served) throw new ToolError(opensslError(finding));
  printSession(c, o, finding);
  return 0;
}
