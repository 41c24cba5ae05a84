import { keyPairError } from '../../api/certificates/keyPair.ts';
import { readCertificates } from '../../api/certificates/readPem.ts';
import { certificateProblems } from '../../api/certificates/verify.ts';
import { hostAndPort } from '../../api/etcdUrls.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import { etcdLine } from './etcdLog.ts';
import type { EtcdSettings } from './EtcdSettings.ts';
import { reachableUrls } from './EtcdSettings.ts';
import type { Launch } from './Launch.ts';
import { ownCertificate } from './certificateDates.ts';
import { UNKNOWN_AUTHORITY, UNVERIFIED } from '../../api/certificates/goVerify.ts';

/** In the order in which etcd binds them. */
const LISTENERS = ['listen-peer-urls', 'listen-client-urls', 'listen-metrics-urls'];

const ANY = /^(?:0\.0\.0\.0|\[::\]|)$/;
const PORT_MAX = 65_535;
const ELECTION_MS_MAX = 50_000;

/** Models: etcd embed.Config Validate */
function verifyFlags(launch: Launch): void {
  const { flags, now } = launch;
  const refuse = (flag: string, error: string) => launch.exit(flag, 'value', 'flags', error);
  const [stray] = flags.operands;
  if (stray !== undefined) {
    const log = etcdLine(now, 'flags', `"${stray}" is not a valid flag`);
    throw new ProgramExit({ kind: 'flag', log, setting: stray });
  }
  for (const flag of LISTENERS) {
    const named = flags.list(flag).find((url) => !/\/\/(?:[\d.]*|localhost|\[.*\]):/.test(url));
    if (named) throw refuse(flag, `expected IP in URL for binding (${named})`);
  }
  const [beat, timeout] = [flags.number('heartbeat-interval'), flags.number('election-timeout')];
  const election = `--election-timeout[${timeout}ms]`;
  if (5 * beat > timeout) {
    const error = `${election} should be at least as 5 times as --heartbeat-interval[${beat}ms]`;
    throw refuse(
      flags.has('heartbeat-interval') ? 'heartbeat-interval' : 'election-timeout',
      error,
    );
  }
  if (timeout > ELECTION_MS_MAX) {
    const error = `${election} is too long, and should be set less than ${ELECTION_MS_MAX}ms`;
    throw refuse('election-timeout', error);
  }
  if (flags.has('listen-client-urls') && !flags.has('advertise-client-urls')) {
    const error = '--advertise-client-urls is required when --listen-client-urls is set explicitly';
    throw refuse('listen-client-urls', error);
  }
}

/** Ends the start at an address that the machine lacks, or that is bound twice. */
function bind(launch: Launch): void {
  const bound: (readonly [host: string, port: string])[] = [];
  for (const flag of LISTENERS) {
    for (const url of new Set(launch.flags.list(flag))) {
      const [host, port] = hostAndPort(url.replace('localhost', '127.0.0.1'));
      const refuse = (error: string) => launch.exit(flag, 'address', 'start', `listen tcp${error}`);
      if (Number(port) > PORT_MAX) throw refuse(`: address ${port}: invalid port`);
      if (!ANY.test(host) && !/^127\.|^\[::1\]$/.test(host) && host !== launch.host.ip)
        throw refuse(` ${host}:${port}: bind: cannot assign requested address`);
      if (bound.some(([h, p]) => p === port && (h === host || ANY.test(h) || ANY.test(host))))
        throw refuse(` ${host}:${port}: bind: address already in use`);
      bound.push([host, port]);
    }
  }
}

/** Reads the key pair and the authority of one side, and returns their certificates. */
function readTls(launch: Launch, side: 'client' | 'peer', url: string) {
  const { flags, container } = launch;
  const [prefix, line] =
    side === 'peer' ? (['peer-', 'start'] as const) : (['', 'listener'] as const);
  const [certFlag, keyFlag] = [`${prefix}cert-file`, `${prefix}key-file`];
  const [cert, key] = [flags.text(certFlag), flags.text(keyFlag)];
  if (cert === '' && key === '') {
    const error =
      side === 'peer'
        ? `cannot listen on TLS for ${hostAndPort(url).join(':')}: KeyFile and CertFile are not presented`
        : `TLS key/cert (--cert-file, --key-file) must be provided for client url ${url} with HTTPS scheme`;
    throw launch.exit(`listen-${side}-urls`, 'certificate', 'start', error);
  }
  if (cert === '' || key === '') {
    const error = `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`;
    throw launch.exit(cert === '' ? keyFlag : certFlag, 'certificate', line, error);
  }
  const read = (flag: string): string => {
    const path = flags.text(flag);
    const text = path === '' ? '' : container.read(path);
    if (text !== undefined) return text;
    const kind = container.hostPath(path) === undefined ? 'mount' : 'file';
    throw launch.exit(flag, kind, line, `open ${path}: no such file or directory`);
  };
  const pem = read(certFlag);
  const error = keyPairError(pem, read(keyFlag));
  if (error)
    throw launch.exit(
      /match|key input|private key$/.test(error) ? keyFlag : certFlag,
      'certificate',
      line,
      error,
    );
  return { pem, authorities: read(`${prefix}trusted-ca-file`) };
}

/**
 * Returns why the handshakes of one side fail, or ''. Reduced: the other end has kubeadm's
 * certificates, so it is enough to verify the process's own by its own authority.
 */
function handshakeError(launch: Launch, side: 'client' | 'peer'): string {
  const urls = launch.flags.list(`listen-${side}-urls`).toSorted();
  const url = urls.find((u) => u.startsWith('https:'));
  if (url === undefined) return '';
  const { pem, authorities } = readTls(launch, side, url);
  const flag = side === 'peer' ? 'peer-trusted-ca-file' : 'trusted-ca-file';
  if (launch.flags.text(flag) === '') {
    launch.container.notModelled(`TLS without --${flag}`);
    return '';
  }
  const chain = readCertificates(pem);
  if (chain[0]!.subject !== `/CN=${launch.host.name}`)
    launch.container.notModelled(
      `checks of the names in etcd's ${side} certificate, which is for ${chain[0]!.subject}`,
    );
  const problems = certificateProblems(chain, '', launch.now, { authorities });
  const isTrusted = !problems.some((p) => /^(?:selfSigned|unknownIssuer|issuerNotCA)/.test(p));
  const isAuthority = readCertificates(authorities).some((c) => c.issuer === c.subject);
  if (isTrusted && isAuthority) return '';
  const error = UNVERIFIED + UNKNOWN_AUTHORITY;
  launch.container.cripple(launch.cause(flag, 'certificate', side, error));
  return error;
}

/** Reads the flags and the certificates. Throws `ProgramExit`. Models: etcd embed.StartEtcd */
export function readSettings(launch: Launch): EtcdSettings {
  const { flags, host } = launch;
  verifyFlags(launch);
  bind(launch);
  const listened = (side: string) => reachableUrls(flags.list(`listen-${side}-urls`), host);
  return {
    name: flags.text('name'),
    peerError: handshakeError(launch, 'peer'),
    clientError: handshakeError(launch, 'client'),
    client: ownCertificate(launch.container, 'client'),
    peer: ownCertificate(launch.container, 'peer'),
    startedAt: launch.now,
    clientUrls: listened('client'),
    peerUrls: listened('peer'),
    metricsUrls: listened('metrics'),
    advertisedUrls: flags.list('advertise-client-urls').toSorted(),
    isStrict: flags.isOn('strict-reconfig-check'),
  };
}
