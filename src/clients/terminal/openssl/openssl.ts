import type { NetAccess } from '../../../engine/network/client/tools/NetAccess.ts';
import { checkCount } from '../../../engine/shell/limits.ts';
import type { Tool, ToolContext, Wait } from '../../../engine/shell/Tool.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import { base64Bytes } from '../../../engine/go/base64.ts';
import { sClient, verify } from './check.ts';
import { req, x509 } from './issue.ts';
import { writeKey } from './pemFiles.ts';
import { convertPublicKey, digest } from './publicKey.ts';

type Verb = readonly [
  options: string,
  run: (c: ToolContext, o: Options, net: NetAccess) => Wait | number | void,
];

/** Those of the second line choose algorithms and serial numbers, which placeholders lack. */
const ISSUING = `in= out= days= not_before= not_after= CA= CAkey= copy_extensions= new text noout subject inform= outform=
  sha256 sha384 sha512 set_serial=`;

const PUBLIC = 'pubin pubout in= out= outform=';

function rand(c: ToolContext, o: Options): void {
  if (!o.has('hex') && !o.has('base64')) throw new NotModelled('rand without -hex or -base64');
  const length = Number(o.operands[0]);
  checkCount(length);
  const bytes = Array.from({ length }, () => Math.floor(c.random() * 256));
  const hex = bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
  const text = o.has('hex') ? hex : base64Bytes(Uint8Array.from(bytes));
  c.files.write(o.value('out') ?? '/dev/stdout', `${text}\n`);
}

function generate(c: ToolContext, o: Options): void {
  if (c.args[0] === 'ecparam' && !o.has('genkey')) throw new NotModelled('ecparam without -genkey');
  writeKey(c, o.value('out'));
}

const VERBS: Readonly<Record<string, Verb>> = {
  rand: ['out= hex base64', rand],
  genrsa: ['out= traditional', generate],
  genpkey: ['out= algorithm= pkeyopt=', generate],
  ecparam: ['out= name= genkey noout', generate],
  req: [
    `${ISSUING} x509 key= keyout= subj= config= extensions|reqexts= addext= batch nodes|noenc newkey= pkeyopt= utf8`,
    req,
  ],
  x509: [
    `${ISSUING} req key|signkey= extfile= extensions= issuer pubkey dates startdate enddate ext= checkend= checkhost= CAcreateserial CAserial=`,
    x509,
  ],
  rsa: [PUBLIC, convertPublicKey],
  pkey: [PUBLIC, convertPublicKey],
  dgst: ['sha256 hex', digest],
  verify: ['CAfile= untrusted=', verify],
  s_client: ['connect= servername= noservername CAfile= showcerts', sClient],
};

/** Returns `openssl`: `rand` from the seed, and placeholders for keys, requests and certificates. */
export function openssl(net: NetAccess): Tool {
  return (c) => {
    const [name = '', ...rest] = c.args;
    if (!Object.hasOwn(VERBS, name)) throw new NotModelled(`openssl ${name}`);
    const [options, run] = VERBS[name]!;
    const words = rest.map((word) => word.replace(/^-(?=[a-z])/i, '--'));
    const o = parseOptions(words, options);
    const outputs = options === PUBLIC ? [] : o.values('outform');
    const inputs = o.values('inform').filter((form) => name !== 'x509' || !/^der$/i.test(form));
    if ([...inputs, ...outputs].some((form) => !/^pem$/i.test(form)))
      throw new NotModelled('formats other than PEM');
    try {
      return run(c, o, net) ?? 0;
    } catch (error) {
      // Its own messages do not begin with the program's name.
      if (!(error instanceof ToolError) || error.constructor !== ToolError) throw error;
      c.err(`${error.message}\n`);
      return 1;
    }
  };
}
