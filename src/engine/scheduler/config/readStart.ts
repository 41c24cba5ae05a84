import { goDuration } from '../../go/duration.ts';
import { isMap } from '../../go/json/jsonValue.ts';
import { parseGoYaml } from '../../go/yaml/parseGoYaml.ts';
import type { Kubeconfig } from '../../api/kubeconfig/loadKubeconfig.ts';
import type { Election } from '../../client/start/Election.ts';
import { usualElection } from '../../client/start/Election.ts';
import {
  ELECTED_FLAGS,
  electionMistake,
  readDelegation,
  readElection,
  readKubeconfig,
} from '../../client/start/readElected.ts';
import type { ServingSocket } from '../../startup/OwnContainer.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import type { ServerStart } from '../../startup/ServerStart.ts';
import { addressError, COMMON_SHORTHANDS } from '../../startup/ServerStart.ts';
import type { SettingTable } from '../../startup/SettingTable.ts';
import type { KubeSchedulerConfiguration } from './KubeSchedulerConfiguration.ts';
import { NOT_MODELLED, readConfiguration } from './readConfiguration.ts';

/** The flags of kube-scheduler 1.36.3. */
export const SCHEDULER_FLAGS: SettingTable = {
  modelled: `${ELECTED_FLAGS.modelled} config secure-port:i=10259`,
  others: `${ELECTED_FLAGS.others} pod-max-in-unschedulable-pods-duration:d write-config-to`,
  shorthands: COMMON_SHORTHANDS,
  check: addressError,
};

/** What kube-scheduler has read from its flags and files. */
interface SchedulerStart {
  readonly socket: ServingSocket;
  readonly kubeconfig: Kubeconfig;
  readonly election: Election;
  /** Is undefined without `--config`. */
  readonly configuration: KubeSchedulerConfiguration | undefined;
}

type Section = Readonly<Record<string, unknown>>;

const sectionOf = (value: unknown): Section => (isMap(value) ? value : {});
const textOf = (value: unknown, usual = ''): string => (typeof value === 'string' ? value : usual);

function electionOf(given: Section): Election {
  const usual = usualElection('kube-scheduler');
  const us = (key: string): number | undefined => goDuration(textOf(given[key]));
  return {
    isOn: given['leaderElect'] !== false,
    lease: textOf(given['resourceName'], usual.lease),
    namespace: textOf(given['resourceNamespace'], usual.namespace),
    leaseUs: us('leaseDuration') ?? usual.leaseUs,
    renewUs: us('renewDeadline') ?? usual.renewUs,
    retryUs: us('retryPeriod') ?? usual.retryUs,
  };
}

/** Reads the file of `--config`. With it, `--kubeconfig` is ignored. */
function readFile(start: ServerStart) {
  const file = parseGoYaml(start.file('config'));
  const fail = (error: string, line?: number): never => {
    const source = { file: start.flags.text('config'), ...(line && { line }) };
    throw new ProgramExit({ ...start.cause('config', 'file', error), source });
  };
  if ('error' in file) return fail(file.error, file.line);
  const { clientConnection, leaderElection, ...rest } = sectionOf(file.value);
  const { kind, apiVersion } = rest;
  if (kind !== 'KubeSchedulerConfiguration' || apiVersion !== 'kubescheduler.config.k8s.io/v1') {
    const names = `kind "${textOf(kind)}" is registered for version "${textOf(apiVersion)}"`;
    fail(`no ${names} in scheme "pkg/runtime/scheme.go:111"`, file.lineOf(['apiVersion']));
  }
  const { kubeconfig, ...connection } = sectionOf(clientConnection);
  const unread = Object.keys(rest).filter((key) => NOT_MODELLED.has(key));
  const { configuration, mistakes } = readConfiguration(
    Object.fromEntries(Object.entries(rest).filter(([key]) => !unread.includes(key))),
  );
  const errors = mistakes.join(', ');
  const key = /(?:^|field ")(\w+)[[.:"]/.exec(errors)?.[1] ?? '';
  if (!configuration) fail(mistakes.length > 1 ? `[${errors}]` : errors, file.lineOf([key]));
  unread.push(...Object.keys(connection).map((name) => `clientConnection.${name}`));
  if (unread.length > 0) start.container.notModelled(unread.join(', '));
  return { configuration, path: textOf(kubeconfig), election: sectionOf(leaderElection) };
}

/** Reads the flags and files of kube-scheduler on a machine with the address `ip`. Throws `ProgramExit`. */
export function readStart(start: ServerStart, ip: string): SchedulerStart {
  const { flags } = start;
  const file = flags.text('config') === '' ? undefined : readFile(start);
  const kubeconfig = file
    ? readKubeconfig(start, 'config', file.path)
    : readKubeconfig(start, 'kubeconfig', flags.text('kubeconfig'));
  const socket = start.listen(ip);
  readDelegation(start);
  const election = readElection(start, electionOf(file?.election ?? {}));
  const mistake = electionMistake(election);
  if (mistake)
    start.fail(mistake.flag, 'value', `couldn't create leader elector: ${mistake.error}`);
  return { socket, kubeconfig, election, configuration: file?.configuration };
}
