import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ETCD_ERRORS } from '../../../clients/terminal/node/etcdCall.ts';
import { EtcdScene, testContainer } from '../../../tooling/testing/EtcdScene.ts';
import { DATABASE_IN_USE, ETCD_DATABASE } from '../../api/etcdFiles.ts';
import { authorityFiles, certificateFiles } from '../../bootstrap/files/certificateFiles.ts';
import { SECOND } from '../../sim/time.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { EtcdRequest } from '../EtcdApi.ts';
import { removedExit } from './etcdLog.ts';

/** `ok`, `runs`, an error's message, or an exit code with its line. */
type Outcome = string | Readonly<Record<string, unknown>>;
type Answers = readonly (readonly [line: string, outcome: Outcome])[];

const RECORDED = JSON.parse(readFileSync('e2e/recordings/golden/etcd/answers.json', 'utf8')) as {
  readonly starts: Answers;
  readonly changes: Answers;
};

const PKI = '/etc/kubernetes/pki/etcd';
const ip = (n: number): string => `10.0.0.${10 + n}`;
const peerUrl = (n: number): string => `https://${ip(n)}:2380`;

/** Returns the flags of `record.mjs`. */
function argsOf(n: number, edits: readonly string[]): readonly string[] {
  const client = `https://${ip(n)}:2379`;
  const flags = `--advertise-client-urls=${client} --cert-file=${PKI}/server.crt --client-cert-auth=true --data-dir=/data
    --initial-advertise-peer-urls=${peerUrl(n)} --initial-cluster=cp-${n}=${peerUrl(n)} --key-file=${PKI}/server.key
    --listen-client-urls=https://127.0.0.1:2379,${client} --listen-metrics-urls=http://127.0.0.1:2381
    --listen-peer-urls=${peerUrl(n)} --name=cp-${n} --peer-cert-file=${PKI}/peer.crt --peer-key-file=${PKI}/peer.key
    --peer-trusted-ca-file=${PKI}/ca.crt --trusted-ca-file=${PKI}/ca.crt`;
  return edits.reduce((args, edit) => {
    const rest = args.filter((arg) => arg.split('=')[0] !== edit.split('=')[0]);
    return edit.includes('=') || rest.length === args.length ? [...rest, edit] : rest;
  }, flags.split(/\s+/));
}

function exitOf(code: number, line: string): Outcome {
  if (!line.startsWith('{')) return { code, line };
  const { ts: _time, ...fields } = JSON.parse(line) as Record<string, string>;
  return { code, ...fields };
}

/** Starts a process, with the data that it has or with an empty directory. */
function start(s: EtcdScene, n: number, edits: readonly string[], hasData: boolean): Outcome {
  const process = s.members[n - 1]!;
  const setup = { name: `cp-${n}`, ip: ip(n), endpoint: '', at: s.sim.epoch };
  const pki = Object.entries({ ...authorityFiles(setup.at), ...certificateFiles(setup) });
  const files = Object.fromEntries(pki.map(([path, file]) => [path, file.text]));
  if (hasData) files[`/data${ETCD_DATABASE}`] = DATABASE_IN_USE + process.etcd.state.token;
  try {
    process.configure(testContainer(['etcd', ...argsOf(n, edits)], files));
  } catch (error) {
    if (error instanceof ProgramExit) return exitOf(error.code, error.message);
    throw error;
  }
  s.sim.start(process);
  s.run(3 * SECOND);
  return ended(s, n);
}

function ended(s: EtcdScene, n: number): Outcome {
  if (s.members[n - 1]!.up) return 'runs';
  const { cause, code } = removedExit(0);
  return s.etcds[n - 1]!.members.isRemoved() ? exitOf(code, cause.log) : 'stopped';
}

/** IDs differ, and with them the order of members. */
function withoutIds(outcome: Outcome): string {
  const text = JSON.stringify(outcome).replaceAll(/\b[\da-f]{15,16}\b/g, 'ID');
  return text.replace(/(?<=Members:\[)&.*(?=\] Removed)/, (all) =>
    all
      .split(/ (?=&)/)
      .sort()
      .join(' '),
  );
}

function changeSteps(s: EtcdScene): Record<string, (n: number, m: number) => Outcome> {
  const keys = new Map([[1, s.etcds[0]!.members.own()!.key]]);
  const hasData = new Set<number>();
  const call = (request: EtcdRequest, n = 1): string => {
    const { response } = s.ask(n - 1, request);
    if (response.type !== 'error') return 'ok';
    return ETCD_ERRORS[response.reason] ?? 'context deadline exceeded';
  };
  const add = (n: number, isLearner: boolean): Outcome => {
    const outcome = call({ type: 'memberAdd', peerUrls: [peerUrl(n)], isLearner });
    if (outcome !== 'ok') return outcome;
    keys.set(n, s.etcds[0]!.state.cluster.members.at(-1)!.key);
    hasData.delete(n);
    return outcome;
  };
  const join = (n: number, count: number): Outcome => {
    const all = Array.from({ length: count }, (_, i) => `cp-${i + 1}=${peerUrl(i + 1)}`);
    const edits = [`--initial-cluster=${all.join()}`, '--initial-cluster-state=existing'];
    const outcome = start(s, n, edits, hasData.has(n));
    if (outcome === 'runs') hasData.add(n);
    return outcome;
  };
  const key = (n: number): string => keys.get(n) ?? '9';
  const after = (seconds: number, outcome: () => Outcome): Outcome => {
    s.run(seconds * SECOND);
    return outcome();
  };
  return {
    voter: (n) => add(n, false),
    learner: (n) => add(n, true),
    remove: (n) => call({ type: 'memberRemove', key: key(n) }),
    promote: (n) => call({ type: 'memberPromote', key: key(n) }),
    update: (n, m) => call({ type: 'memberUpdate', key: key(n), peerUrls: [peerUrl(m)] }),
    ask: (n) => call({ type: 'memberList' }, n),
    start: (n) => join(n, n),
    wrong: (n) => join(n, 4),
    stop(n) {
      s.sim.stop(s.members[n - 1]!, 'kill');
      return after(0.5, () => 'ok');
    },
    ended: (n) => after(1, () => ended(s, n)),
    wait: () => after(7, () => 'ok'),
  };
}

describe('etcd against the recording of a real one', () => {
  it.each(RECORDED.starts)('[ET2] starts or ends with %s', (line, real) => {
    const s = new EtcdScene(1, 1);
    s.sim.stop(s.members[0]!, 'term');
    const edits = line.split(' ').filter((word) => word !== 'empty');
    expect(start(s, 1, edits, !line.startsWith('empty'))).toEqual(real);
  });

  it("[ET2] accepts kubeadm's certificates, and no handshake with another authority", () => {
    const s = new EtcdScene(1, 1);
    s.sim.stop(s.members[0]!, 'term');
    expect(start(s, 1, ['--trusted-ca-file=/etc/kubernetes/pki/ca.crt'], true)).toBe('runs');
    expect(s.etcds[0]!.state.settings).toMatchObject({
      peerError: '',
      clientError: expect.stringContaining('unknown authority') as string,
    });
  });

  it('[RA14] accepts and refuses the same changes of members', () => {
    const s = new EtcdScene(1, 1, 3);
    s.run(3 * SECOND);
    const steps = changeSteps(s);
    const ours = RECORDED.changes.map(([line]) => {
      const [step = '', n, m] = line.split(' ');
      return `${line}: ${withoutIds(steps[step]!(Number(n), Number(m)))}`;
    });
    expect(ours).toEqual(RECORDED.changes.map(([line, real]) => `${line}: ${withoutIds(real)}`));
  });
});
