// Records what kubectl and openssl say to damaged and unusual certificates: node record.mjs KUBECTL
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const FILES = String.raw`
pair() { n=$1; shift; openssl req -x509 -nodes -days 36500 -keyout $n.key -out $n.crt -subj /CN=a -newkey "$@"; }
curve() { pair $1 ec -pkeyopt ec_paramgen_curve:$2; }
curve p256 P-256; curve other P-256; curve p384 P-384; curve p224 P-224; curve k1 secp256k1
pair rsa rsa:1024; pair small rsa:512; pair pss rsa-pss -pkeyopt rsa_keygen_bits:1024
pair ed ed25519; pair ed2 ed25519; pair ed448 ed448
openssl genpkey -algorithm x25519 -out x25519.key
openssl pkey -in p256.key -aes128 -passout pass:none -out locked.key
openssl rsa -in rsa.key -traditional -aes128 -passout pass:none -out lockedrsa.key
openssl ec -in p256.key -out sec1.key; openssl ec -in k1.key -out k1sec1.key
sed 's/^/  /' p256.crt > indented.crt; sed 's/^/  /' p256.key > indented.key
sed '/^---/!s/^/  /' p256.crt > inner.crt; sed 's/$/ /' p256.crt > blanks.crt
tr -d '\n' < p256.crt > line.crt; tr '\n' ' ' < p256.crt > spaces.crt
sed 's/$/\r/' p256.crt > crlf.crt; head -c -1 p256.crt > unended.crt
{ printf '\357\273\277'; cat p256.crt; } > bom.crt; { echo text; cat p256.crt; echo text; } > text.crt
cat unended.crt other.crt > joined.crt; { cat p256.crt; head -3 other.crt; } > cut.crt
{ head -3 other.crt; cat p256.crt; } > cutfirst.crt
sed '2s/./!/' p256.crt > sign.crt; sed '2s/.//' p256.crt > short.crt; sed 2d p256.crt > gap.crt
openssl x509 -in p256.crt -outform der -out der.crt
named() { openssl req -x509 -utf8 -key p256.key -days 36500 -out $1.crt -subj "$2" -addext "subjectAltName=$3"; }
named korean '/O=가게, Inc./CN=a' 'IP:::1,IP:2001:db8::ab,IP:10.0.0.1,DNS:a.test'
named signs '/O=a\+b/OU=say "x"/L= a/ST=#a;<b>/CN=a\\b' DNS:a.test
`;

const PAIRS = `p256 rsa small p384 p224 ed k1 pss ed448 ed:ed2 ed:p256 p256:ed p256:other p256:p384 p256:rsa
p256:sec1 p256:k1 p256:k1sec1 pss:rsa p256:x25519 p256:locked rsa:lockedrsa p256:indented`.split(/\s/);
const FORMS =
  'indented inner blanks line spaces crlf unended bom text joined cut cutfirst sign short gap der'.split(' ');

const folder = mkdtempSync(join(tmpdir(), 'certificates-'));
const run = (program, args) => spawnSync(program, args, { cwd: folder, encoding: 'utf8' });
run('bash', ['-c', FILES]);
const files = Object.fromEntries(
  readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'base64')]),
);
const pairs = [...PAIRS, ...FORMS.map((form) => `${form}:p256`)].map((pair) => {
  const [crt, key = crt] = pair.split(':');
  const line = `create secret tls x --cert ${crt}.crt --key ${key}.key --dry-run=client -o name`;
  const { stdout, stderr } = run(resolve(process.argv[2]), line.split(' '));
  return [`kubectl ${line}`, stdout + stderr];
});
const reads = [
  ...[...FORMS, 'k1', 'pss', 'korean', 'signs'].map((name) => `-in ${name}.crt -subject`),
  '-in der.crt -inform der -subject',
  '-in korean.crt -ext subjectAltName',
].map((options) => {
  const line = `x509 ${options} -noout -nameopt esc_2253,esc_ctrl,esc_msb,utf8,use_quote,sep_comma_plus_space`;
  const { stdout, status } = run('openssl', line.split(' '));
  return [`openssl x509 ${options} -noout 2>/dev/null`, status === 0 ? stdout : '[exit 1]'];
});
rmSync(folder, { recursive: true });
const answers = Object.fromEntries([...pairs, ...reads]);
writeFileSync(
  new URL('answers.json', import.meta.url),
  `${JSON.stringify({ files, answers }, null, 1)}\n`,
);
