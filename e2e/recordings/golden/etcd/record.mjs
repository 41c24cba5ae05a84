// Records a real etcd: `unshare -n node e2e/recordings/golden/etcd/record.mjs ETCD`. See ../README.md.
import { execFileSync, execSync, spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const binary = process.argv[2];
const root = mkdtempSync(`${tmpdir()}/etcd-`);
const PKI = '/etc/kubernetes/pki/etcd';
const linesOf = (name) => readFileSync(`${import.meta.dirname}/${name}`, 'utf8').trim().split('\n');
const ip = (n) => `10.0.0.${10 + Number(n)}`;
const peerUrl = (n) => `https://${ip(n)}:2380`;
const wipe = (n) => rmSync(`${root}/var/lib/etcd${n}`, { recursive: true, force: true });

function prepare() {
  execSync(`ip link set lo up; for n in 1 2 3 4; do ip addr add 10.0.0.1$n/32 dev lo; done`);
  mkdirSync(root + PKI, { recursive: true });
  const names = `subjectAltName=IP:127.0.0.1,${[1, 2, 3, 4].map((n) => `IP:${ip(n)}`).join()}`;
  for (const name of ['ca', 'server', 'peer']) {
    const issuer = name === 'ca' ? '' : `-CA ca.crt -CAkey ca.key -addext ${names}`;
    const files = `-keyout ${name}.key -out ${name}.crt`;
    const options = { cwd: root + PKI, stdio: 'ignore' };
    execSync(`openssl req -x509 -newkey rsa:2048 -nodes ${files} -subj /CN=${name} ${issuer}`, options);
  }
}

/** Returns kubeadm's flags for member `n`. An edit `--flag=value` sets a flag, and `--flag` toggles it. */
function argsOf(n, edits) {
  const client = `https://${ip(n)}:2379`;
  let args = `--advertise-client-urls=${client} --cert-file=${PKI}/server.crt --client-cert-auth=true
    --data-dir=/var/lib/etcd${n} --initial-advertise-peer-urls=${peerUrl(n)} --initial-cluster=cp-${n}=${peerUrl(n)}
    --key-file=${PKI}/server.key --listen-client-urls=https://127.0.0.${n}:2379,${client}
    --listen-metrics-urls=http://127.0.0.${n}:2381 --listen-peer-urls=${peerUrl(n)} --name=cp-${n}
    --peer-cert-file=${PKI}/peer.crt --peer-client-cert-auth=true --peer-key-file=${PKI}/peer.key
    --peer-trusted-ca-file=${PKI}/ca.crt --snapshot-count=10000 --trusted-ca-file=${PKI}/ca.crt`.split(/\s+/);
  for (const edit of edits) {
    const rest = args.filter((arg) => arg.split('=')[0] !== edit.split('=')[0]);
    args = edit.includes('=') || rest.length === args.length ? [...rest, edit] : rest;
  }
  return args.map((arg) => arg.replace('=/', `=${root}/`));
}

function start(n, edits) {
  const child = spawn(binary, argsOf(n, edits), { cwd: root });
  const run = { child, log: '', ended: new Promise((done) => child.on('close', done)) };
  child.stderr.on('data', (text) => (run.log += text));
  return run;
}

async function stop(run) {
  run.child.kill('SIGKILL');
  await run.ended;
}

/** Returns the exit code and the line that gives its reason, or `runs`. */
async function outcome(run) {
  const serves = () => run.log.includes('serving client traffic');
  for (let i = 0; i < 100 && run.child.exitCode === null && !serves(); i++) await sleep(100);
  const code = await Promise.race([run.ended, sleep(300, 'runs')]);
  if (code === 'runs') return code;
  const lines = run.log.replaceAll(root, '').trim().split('\n');
  const last = lines.find((l) => /"(?:warn|fatal)".*"(?:caller":"etcdmain|msg":"server error).*"error":/.test(l));
  if (!last) return { code, line: lines.find((l) => !l.startsWith('{')) ?? lines.at(-1) };
  const { level, caller, msg, error } = JSON.parse(last);
  return { code, level, caller, msg, error };
}

async function recordStarts() {
  const first = start(1, []);
  await outcome(first);
  await stop(first);
  cpSync(`${root}/var/lib/etcd1`, `${root}/kept`, { recursive: true });
  const answers = [];
  for (const line of linesOf('starts.txt')) {
    wipe(1);
    if (!line.startsWith('empty')) cpSync(`${root}/kept`, `${root}/var/lib/etcd1`, { recursive: true });
    const run = start(1, line.split(' ').filter((word) => word !== 'empty'));
    answers.push([line, await outcome(run)]);
    await stop(run);
  }
  return answers;
}

function call(n, verb, body) {
  const tls = ['--cacert', 'ca.crt', '--cert', 'peer.crt', '--key', 'peer.key'];
  const args = ['-s', '-m', '5', '--noproxy', '*', ...tls, '-d', JSON.stringify(body)];
  try {
    const url = `https://${ip(n)}:2379/v3/cluster/member/${verb}`;
    return JSON.parse(execFileSync('curl', [...args, url], { cwd: root + PKI }));
  } catch {
    return { message: 'context deadline exceeded' };
  }
}

/** Runs the steps of `changes.txt`, which `../README.md` describes. */
async function recordChanges() {
  wipe(1);
  const runs = { 1: start(1, []) };
  await outcome(runs[1]);
  const ids = { 9: '9', 1: call(1, 'list', {}).members[0].ID };
  const result = (answer) => answer.message ?? 'ok';
  const add = (n, isLearner) => {
    const answer = call(1, 'add', { peerURLs: [peerUrl(n)], isLearner });
    if (answer.member) {
      ids[n] = answer.member.ID;
      wipe(n);
    }
    return result(answer);
  };
  const join = (n, count, state) => {
    const all = Array.from({ length: count }, (_, i) => `cp-${i + 1}=${peerUrl(i + 1)}`);
    runs[n] = start(n, [`--initial-cluster=${all.join()}`, `--initial-cluster-state=${state}`]);
    return outcome(runs[n]);
  };
  const steps = {
    voter: (n) => add(n, false),
    learner: (n) => add(n, true),
    remove: (n) => result(call(1, 'remove', { ID: ids[n] })),
    promote: (n) => result(call(1, 'promote', { ID: ids[n] })),
    update: (n, m) => result(call(1, 'update', { ID: ids[n], peerURLs: [peerUrl(m)] })),
    ask: (n) => result(call(n, 'list', { linearizable: true })),
    start: (n) => join(n, Number(n), 'existing'),
    wrong: (n) => join(n, 4, 'existing'),
    stop: (n) => stop(runs[n]).then(() => sleep(500, 'ok')),
    ended: (n) => runs[n].ended.then(() => outcome(runs[n])),
    wait: () => sleep(7000, 'ok'),
  };
  const answers = [];
  for (const line of linesOf('changes.txt')) {
    const [step, ...args] = line.split(' ');
    answers.push([line, await steps[step](...args)]);
  }
  await Promise.all(Object.values(runs).map(stop));
  return answers;
}

prepare();
const version = execFileSync(binary, ['--version'], { encoding: 'utf8' }).split('\n')[0];
const answers = { version, starts: await recordStarts(), changes: await recordChanges() };
writeFileSync(`${import.meta.dirname}/answers.json`, `${JSON.stringify(answers, null, 2)}\n`);
rmSync(root, { recursive: true });
