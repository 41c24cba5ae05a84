import { dateError, UNVERIFIED } from '../../api/certificates/goVerify.ts';
import { keyPairError } from '../../api/certificates/keyPair.ts';
import { readCertificates } from '../../api/certificates/readPem.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { flagIn } from '../../startup/OwnContainer.ts';
import type { FailureCause } from '../../startup/ProgramFailure.ts';
import { etcdLine } from './etcdLog.ts';
import type { EtcdSettings, OwnCertificate } from './EtcdSettings.ts';

/** The prefix of the flags of each side. */
const SIDES = { client: '', peer: 'peer-' } as const;

type Side = keyof typeof SIDES;

/** Returns the paths of the certificate and the key of a side. */
export function pairPaths(container: OwnContainer, side: Side): readonly string[] {
  return ['cert', 'key'].map((part) => flagIn(container, `${SIDES[side]}${part}-file`) ?? '');
}

/** Reads the certificate of a side, as etcd does for each handshake; undefined without a usable pair. */
export function ownCertificate(container: OwnContainer, side: Side): OwnCertificate | undefined {
  const paths = pairPaths(container, side);
  const [crt = '', key = ''] = paths.map((path) => container.read(path));
  if (keyPairError(crt, key)) return undefined;
  const { from, until } = readCertificates(crt)[0]!;
  return { file: paths[0]!, from, until };
}

/** Returns why a new connection to a side fails for the dates of its certificate, or ''. */
export function sideDateError(settings: EtcdSettings, side: Side, now: number): string {
  const error = settings[side] && dateError(settings[side], now);
  return error ? UNVERIFIED + error : '';
}

/** Returns the failure for a certificate outside of its dates, if there is one. */
export function dateCause(settings: EtcdSettings, now: number): FailureCause | undefined {
  const side = (['client', 'peer'] as const).find((s) => sideDateError(settings, s, now));
  if (!side) return undefined;
  const { file } = settings[side]!;
  const log = etcdLine(now, side, 'remote error: tls: bad certificate');
  const setting = `--${SIDES[side]}cert-file`;
  return { kind: 'certificate', log, setting, value: file, source: { file } };
}
