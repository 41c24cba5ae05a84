import { MINUTE, SECOND } from '../../../../engine/sim/time.ts';
import type { Json } from '../../../kubectl/print/read.ts';
import { textAt } from '../../../kubectl/print/read.ts';
import { callEtcd } from '../etcdCall.ts';
import type { Api } from './Api.ts';
import { SYSTEM } from './Api.ts';
import { selected } from './controlPlanePhases.ts';
import { fail, wrapped } from './KubeadmError.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { manifestPath } from './preflight.ts';
import { manifestsOf } from './staticPods.ts';

const PATIENCE = { timeoutUs: 2 * MINUTE, intervalUs: SECOND };

type Request = Parameters<typeof callEtcd>[2];

const peerUrl = (ip: string): string => `https://${ip}:2380`;
const hostOf = (url = ''): string => /\/\/([^:/]*)/.exec(url)?.[1] ?? '';

/** kubeadm's client of etcd. It finds the members by their Pods. Models: cmd/kubeadm/app/util/etcd */
export class EtcdMembers {
  readonly #run: KubeadmRun;
  readonly #machines: readonly string[];

  constructor(run: KubeadmRun, machines: readonly string[]) {
    this.#run = run;
    this.#machines = machines;
  }

  static async find(run: KubeadmRun, api: Api): Promise<EtcdMembers> {
    const pods = await api.list(`${SYSTEM}/pods`, {
      labelSelector: 'component=etcd,tier=control-plane',
    });
    if (pods.length === 0)
      fail('could not retrieve the list of etcd endpoints: no etcd Pods were found');
    return new EtcdMembers(
      run,
      pods.map((pod) => textAt(pod, 'spec.nodeName')),
    );
  }

  /** Throws unless every voting member answers. */
  async checkHealth(): Promise<void> {
    const members = await this.#list();
    await this.#run.poll(PATIENCE, async () => {
      for (const { name, clientUrls, isLearner } of members) {
        if (isLearner || clientUrls.length === 0) continue;
        const answer = await callEtcd(this.#run.node, name, { type: 'memberList' });
        if ('error' in answer)
          fail(
            `etcd cluster is not healthy: failed to dial endpoint ${clientUrls[0]} with maintenance client: context deadline exceeded`,
          );
      }
    });
  }

  /** Adds the machine as a learner, writes its manifest, and promotes it when it has caught up. */
  async join(cluster: Json): Promise<void> {
    const run = this.#run;
    const { name, ip } = run.machine;
    if (!(await this.#own()))
      await this.#call({ type: 'memberAdd', peerUrls: [peerUrl(ip)], isLearner: true });
    run.say('etcd', 'Announced new etcd member joining to the existing etcd cluster');
    run.say('etcd', 'Creating static Pod manifest for "etcd"');
    const peers = (await this.#list()).map((m) => ({
      name: m.name || name,
      ip: hostOf(m.peerUrls[0]),
    }));
    await run.write(selected(manifestsOf(run, cluster, peers), manifestPath('etcd')));
    const own = await this.#own();
    await run.mark('etcd-promote');
    if (own?.isLearner) await this.#call({ type: 'memberPromote', key: own.key });
    run.say('etcd', 'Waiting for the new etcd member to join the cluster. This can take up to 40s');
    await this.checkHealth();
  }

  /** Removes the machine's member, unless it is the last one. */
  async leave(): Promise<void> {
    const own = await this.#own();
    if (own && (await this.#list()).length > 1)
      await this.#call({ type: 'memberRemove', key: own.key });
  }

  async #own() {
    return (await this.#list()).find((m) => m.peerUrls.includes(peerUrl(this.#run.machine.ip)));
  }

  async #list() {
    const answer = await wrapped('failed to list the members', () =>
      this.#call({ type: 'memberList' }),
    );
    return answer.cluster.members;
  }

  /** Asks the members in turn, those of other machines first, until one accepts the request. */
  #call(request: Request) {
    const { name } = this.#run.machine;
    const machines = this.#machines.toSorted((a, b) => Number(a === name) - Number(b === name));
    return this.#run.poll(PATIENCE, async () => {
      let refusal: string | undefined;
      for (const machine of machines) {
        const answer = await callEtcd(this.#run.node, machine, request);
        if (!('error' in answer)) return answer;
        if (answer.error.startsWith('etcdserver:')) refusal ??= answer.error;
      }
      return fail(refusal ?? 'context deadline exceeded');
    });
  }
}
