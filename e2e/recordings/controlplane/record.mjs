// Runs the real programs of the control plane with each fault of faults.txt; see README.md.
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';

const [binaries, only = ''] = process.argv.slice(2);
const here = (name) => join(import.meta.dirname, name);
const work = mkdtempSync(join(tmpdir(), 'controlplane-'));
const sh = (script, cwd = work) => execFileSync('bash', ['-ec', script], { cwd, stdio: 'pipe' });
const BINARY = {
  etcd: 'etcd',
  'kube-apiserver': 'apiserver',
  'kube-controller-manager': 'kcm',
  'kube-scheduler': 'scheduler',
};

const PKI = `mkdir -p kubernetes/pki/etcd kubernetes/manifests; cd kubernetes/pki
key() { openssl ecparam -genkey -name prime256v1 -noout -out $1.key; }
ca() { key $1; openssl req -x509 -key $1.key -subj /CN=$2 -out $1.crt; }
crt() { key $1; openssl req -x509 -key $1.key -CA $2.crt -CAkey $2.key -subj $3 -out $1.crt \
  -addext basicConstraints=CA:FALSE -addext subjectAltName=\${4:-DNS:client}; }
ca ca kubernetes; ca front-proxy-ca front-proxy-ca; ca etcd/ca etcd-ca
key sa; openssl ec -in sa.key -pubout -out sa.pub
crt apiserver ca /CN=kube-apiserver IP:10.96.0.1,IP:10.0.0.11,IP:10.0.0.10
crt apiserver-kubelet-client ca /CN=kube-apiserver-kubelet-client
crt front-proxy-client front-proxy-ca /CN=front-proxy-client
crt admin ca /O=system:masters/CN=admin
crt apiserver-etcd-client etcd/ca /CN=kube-apiserver-etcd-client
for n in server peer; do crt etcd/$n etcd/ca /CN=cp-1 IP:127.0.0.1,IP:10.0.0.11; done
for n in scheduler controller-manager; do crt $n ca /CN=system:kube-$n; cat > ../$n.conf <<END
apiVersion: v1
kind: Config
clusters:
- name: kubernetes
  cluster:
    certificate-authority-data: $(base64 -w0 ca.crt)
    server: https://10.0.0.11:6443
contexts: [{name: c, context: {cluster: kubernetes, user: u}}]
current-context: c
users:
- name: u
  user:
    client-certificate-data: $(base64 -w0 $n.crt)
    client-key-data: $(base64 -w0 $n.key)
END
done`;

function start(program) {
  const manifest = parse(readFileSync(`/etc/kubernetes/manifests/${program}.yaml`, 'utf8'));
  const args = manifest.spec.containers[0].command
    .slice(1)
    .map((word) => word.replace('/var/lib/etcd', join(work, 'etcd')));
  const child = spawn(join(binaries, BINARY[program]), args, { argv0: program });
  const run = { child, output: '', ended: new Promise((done) => child.on('close', done)) };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (d) => (run.output += d));
  return run;
}

function install(from) {
  sh(`rm -rf /etc/kubernetes; cp -r ${from} /etc/kubernetes`);
}

/** Returns the different lines, without their times and the help text. */
function linesOf(output) {
  const lines = output.split('\n').filter((line) => /^(?:[IWEF]\d{4} |Error|panic)/.test(line));
  const plain = lines.map((line) => line.replace(/^([IWEF])\d{4} \S+ +\d+ /, '$1 '));
  const isWanted = (line, i) => line[0] !== 'I' || /erving securely|cquire/.test(line) || i === 0;
  const different = [...new Set(plain.filter(isWanted))];
  return different.length > 24 ? [...different.slice(0, 12), ...different.slice(-12)] : different;
}

function request(method, path, body = '{}') {
  const options = `-sk --cert admin.crt --key admin.key -H content-type:application/json -d '${body}'`;
  sh(`cd kubernetes/pki; curl ${options} -X ${method} https://10.0.0.11:6443${path}`);
}

async function record(program, seconds, command) {
  install('kubernetes');
  const paths = `M=/etc/kubernetes/manifests/${program}.yaml K=/etc/kubernetes/${program.slice(5)}.conf`;
  sh(`${paths}; ${readFileSync(here('helpers.sh'), 'utf8')}${command}`);
  const run = start(program);
  // Three times as long, for a busy machine.
  const limit = sleep(seconds * (seconds < 8 ? 3000 : 1000), null, { ref: false });
  const exitCode = await Promise.race([run.ended, limit]);
  run.child.kill('SIGKILL');
  await run.ended;
  return { exitCode, lines: linesOf(run.output) };
}

sh(PKI);
mkdirSync(join(work, 'etc'));
for (const program of Object.keys(BINARY)) {
  const path = `kubernetes/manifests/${program}.yaml`;
  const shell = [here('../../../dist/node/kubarium.js'), 'shell', '--control-planes=1', '-c'];
  writeFileSync(join(work, path), execFileSync('node', [...shell, `ssh cp-1 cat /etc/${path}`]));
}
sh('ip link set lo up; ip address add 10.0.0.11/32 dev lo; mount --bind etc /etc');
install('kubernetes');
const etcd = start('etcd');
await sleep(3000);
const file = here('answers.json');
const old = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
const answers = {};
let server;
for (const line of readFileSync(here('faults.txt'), 'utf8').split('\n')) {
  const [, program, seconds, command] = /^(kube\S+) (\d+) (.*)/.exec(line) ?? [];
  const key = `${program} ${command}`;
  if (!program) continue;
  answers[key] = old[key];
  if (old[key] && only === 'new') continue;
  if (program !== 'kube-apiserver' && !server) {
    install('kubernetes');
    server = start('kube-apiserver');
    await sleep(20_000);
    const node = { metadata: { name: 'cp-1' }, spec: { podCIDR: '10.244.0.0/24' } };
    request('POST', '/api/v1/nodes', JSON.stringify(node));
  }
  // Each run waits for the Lease of the one before, unless that is removed.
  if (server)
    request('DELETE', `/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${program}`);
  answers[key] = await record(program, Number(seconds), command);
  console.log(key, answers[key].exitCode);
  writeFileSync(file, `${JSON.stringify({ ...old, ...answers }, undefined, 1)}\n`);
}
writeFileSync(file, `${JSON.stringify(answers, undefined, 1)}\n`);
for (const run of [server, etcd]) run?.child.kill('SIGKILL');
