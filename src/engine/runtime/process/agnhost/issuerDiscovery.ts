import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { base64Decode } from '../../../go/base64.ts';
import type { Exchange, Printed } from '../../../network/client/tools/exchangeTool.ts';
import { failureReason, plainRequest } from '../../../network/client/tools/NetAccess.ts';
import type { ToolContext } from '../../../shell/Tool.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import { SECOND } from '../../../sim/time.ts';
import { klogLine } from '../../programs/common.ts';
import { parseGoFlags } from '../../programs/goFlags.ts';
import { parseJson } from '../../programs/parseJson.ts';

const OWN_TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';

/** The DER prefix of a SHA-256 digest in an RSA signature. Models: RFC 8017 9.2 */
const DIGEST_INFO = '3031300d060960864801650304020105000420';

/** Ends the program with its message. */
class Fatal extends Error {}

interface Claims {
  readonly iss?: string;
  readonly aud?: readonly string[];
  readonly exp?: number;
}

/** A public RSA key of a JSON Web Key Set. */
interface Key {
  readonly n: string;
  readonly e: string;
}

const fromUrl = (text: string): string =>
  base64Decode(text.replaceAll('-', '+').replaceAll('_', '/'));
const bytesOf = (text: string): Uint8Array => Uint8Array.from(text, (c) => c.charCodeAt(0));
const numberOf = (text: string): bigint => BigInt(`0x0${bytesToHex(bytesOf(fromUrl(text)))}`);

/** Returns whether a token has an RS256 signature of a key. */
function isSigned(token: string, { n, e }: Key): boolean {
  const at = token.lastIndexOf('.');
  const [modulus, signature] = [numberOf(n), numberOf(token.slice(at + 1))];
  let power = 1n;
  for (const bit of numberOf(e).toString(2))
    power = (power * power * (bit === '1' ? signature : 1n)) % modulus;
  const tail = `00${DIGEST_INFO}${bytesToHex(sha256(bytesOf(token.slice(0, at))))}`;
  return power.toString(16) === '1'.padEnd(2 * fromUrl(n).length - 3 - tail.length, 'f') + tail;
}

function* fetchJson<T>(url: string, token: string): Exchange<T> {
  const [, host, path] = /^https:\/\/([^/:]+)(\/.*)$/.exec(url) ?? [];
  if (!host || !path) throw new NotModelled(`the issuer ${url}`);
  const headers = { Authorization: `Bearer ${token}`, 'User-Agent': 'Go-http-client/2.0' };
  const target = { host, port: 443, tls: true, path, headers, connectTimeoutUs: 30 * SECOND };
  const f = yield plainRequest(target);
  if (!f.response) throw new Fatal(`Get "${url}": ${failureReason(f).toLowerCase()}`);
  const { status, body } = f.response;
  if (status === 501) throw new NotModelled('the keys of tokens, except with kubarium serve');
  if (status !== 200) throw new Fatal(`${status}: ${body}`);
  return parseJson(body) as T;
}

function* validate(c: ToolContext, path: string, audience: string, log: string[]): Exchange<void> {
  const read = (name: string): string => {
    if (!c.files.find(name)) throw new Fatal(`open ${name}: no such file or directory`);
    return c.files.read(name);
  };
  const token = read(path);
  log.push('OK: Got token', 'validating with in-cluster discovery');
  const claims = parseJson(fromUrl(token.split('.')[1] ?? '')) as Claims | undefined;
  if (!claims?.iss) throw new Fatal('square/go-jose: compact JWS format must have three parts');
  const { iss, aud = [], exp = 0 } = claims;
  log.push(`OK: got issuer ${iss}`);
  const own = read(OWN_TOKEN);
  const url = `${iss}/.well-known/openid-configuration`;
  const provider = yield* fetchJson<{ readonly jwks_uri: string }>(url, own);
  log.push(`OK: Constructed OIDC provider for issuer ${iss}`);
  if (!aud.includes(audience))
    throw new Fatal(`oidc: expected audience "${audience}" got ["${aud.join('" "')}"]`);
  if (exp * SECOND < c.now) throw new Fatal('oidc: token is expired');
  const { keys } = yield* fetchJson<{ readonly keys: readonly Key[] }>(provider.jwks_uri, own);
  if (!keys.some((key) => isSigned(token, key)))
    throw new Fatal('failed to verify signature: failed to verify id token signature');
  log.push('OK: Validated signature on JWT', 'OK: Got valid claims from token!');
}

/** Verifies a token with the keys that its issuer publishes. Models: test/images/agnhost/openidmetadata */
export function* issuerDiscovery(c: ToolContext): Exchange<Printed> {
  const flags = parseGoFlags(c.args.slice(1), { 'token-path': '', audience: '' });
  if (typeof flags === 'string') return { stdout: '', stderr: `${flags}\n`, exit: 1 };
  const log: string[] = [];
  let exit = 0;
  try {
    yield* validate(c, flags['token-path'], flags.audience, log);
  } catch (error) {
    if (!(error instanceof Fatal)) throw error;
    log.push(error.message);
    exit = 1;
  }
  const stderr = log.map((line) => klogLine(c.now, 'log.go:245', line)).join('');
  return { stdout: '', stderr, exit };
}
