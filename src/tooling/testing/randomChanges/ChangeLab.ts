import type { HorizontalPodAutoscaler } from '../../../engine/api/autoscaling/horizontalpodautoscaler/fields.ts';
import { rolloutOf } from '../../../engine/api/helpers/rollout.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { applyText } from '../../../clients/kubectl/apply/applyText.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { conditionOf } from '../../../worker/answers/diagnosis/WorkloadSubject.ts';
import type { Origin } from '../../../worker/run/Run.ts';
import { Run } from '../../../worker/run/Run.ts';
import { storedObjects } from '../../../worker/simulated/EtcdSource.ts';
import { INSTALL_WEBHOOK } from '../agnhostWebhook.ts';
import { DiagnosisLab } from '../DiagnosisLab.ts';
import { LessonWorld } from '../LessonWorld.ts';
import type { Application, Manifest } from './applications.ts';
import { manifestKey } from './changes.ts';

/** Enough requests to meet one wrong endpoint of two, but for one time in 256. */
const REQUESTS = 8;

/** An application that fails after the first wait gets the second one too. */
const WAITS_S = [20, 30];

/** An autoscaler's first metrics take longer. */
const METRICS_WAITS_S = [60, 90];

const DRAIN = 'kubectl drain worker-1 --ignore-daemonsets --pod-selector app --timeout=70s';

/** Starts applications in copies of a small cluster, and judges them without the problem list. */
export class ChangeLab extends DiagnosisLab {
  readonly #booted = this.#save();
  readonly #origins = new Map<Application['addon'], Origin>();
  #caBundle = '';

  /** Returns objects as a file. */
  fileOf(objects: readonly Manifest[]): string {
    const text = objects.map((o) => `---\n${JSON.stringify(o)}\n`).join('');
    return text.replace('"caBundle":"CA"', `"caBundle":"${this.#caBundle}"`);
  }

  /** Returns whether the objects are refused, work, or leave a workload unavailable or a request failing. */
  async start(
    application: Application,
    objects: readonly Manifest[],
  ): Promise<'refused' | 'works' | 'fails'> {
    await this.#reset(application.addon);
    const results = await applyText(this.fileOf(objects), this.driver, { namespace: 'default' });
    if (results.some(({ verb }) => verb === 'failed')) return 'refused';
    for (const seconds of application.addon === 'metrics-server' ? METRICS_WAITS_S : WAITS_S) {
      await this.driver.sleep(seconds * SECOND);
      if (objects.every((o) => this.#isAvailable(o)) && (await this.#answers(application, objects)))
        return application.isDrained ? this.#drain() : 'works';
    }
    return 'fails';
  }

  /** Returns the connection to a worker that has the present cluster. */
  asWorker(): SendOrder {
    const world = new LessonWorld();
    world.resume(this.driver.run);
    return world.order;
  }

  async #drain(): Promise<'works' | 'fails'> {
    const output = await this.type(`${DRAIN} && echo emptied || sleep 5`);
    return output.endsWith('emptied\n') ? 'works' : 'fails';
  }

  #save(): Origin {
    return { cluster: this.driver.run.cluster.save(), commands: [] };
  }

  async #reset(addon: Application['addon']): Promise<void> {
    this.driver.replace(
      new Run(this.driver.run.cluster.config, this.#origins.get(addon) ?? this.#booted),
    );
    if (this.#origins.has(addon)) return;
    if (addon === 'webhook') {
      await this.type(INSTALL_WEBHOOK);
      this.#caBundle = (await this.type('base64 -w0 hook.crt')).trim();
    } else if (addon) await this.type(`minikube addons enable ${addon}`);
    await this.type(
      'kubectl create namespace users; kubectl run -n users client --image=curlimages/curl -- sleep 1d; sleep 20',
    );
    this.#origins.set(addon, this.#save());
  }

  #isAvailable(o: Manifest): boolean {
    if (o.kind === 'HorizontalPodAutoscaler') {
      const autoscaler = storedObjects(this.driver.run.cluster).get(manifestKey(o));
      return conditionOf(autoscaler as HorizontalPodAutoscaler, 'ScalingActive') !== undefined;
    }
    if (!/^Deployment$|Set$/.test(o.kind)) return true;
    const stored = storedObjects(this.driver.run.cluster).get(manifestKey(o)) as KubeObject & {
      status: Record<string, number>;
    };
    return (
      (stored.status['availableReplicas'] ?? stored.status['numberAvailable'] ?? 0) >=
      rolloutOf(stored).wanted
    );
  }

  /** Users find the first Service or the Gateway under the name and port that it has now, but keep their hosts and paths. */
  #addressOf(
    { addon, objects: healthy }: Application,
    objects: readonly Manifest[],
    host: string,
  ): string {
    const stored = storedObjects(this.driver.run.cluster);
    const own =
      objects[healthy.findIndex((o) => manifestKey(o) === `Service/default/${host.split(':')[0]}`)];
    const service =
      addon === 'ingress' || addon === 'gateway'
        ? stored
            .list('services', '')
            .find((s) =>
              addon === 'ingress'
                ? s.metadata?.name === 'ingress-nginx-controller'
                : s.metadata?.ownerReferences,
            )
        : stored.get(manifestKey(own!));
    const { clusterIP = '0.0.0.0', ports } = (service as Service | undefined)?.spec ?? {};
    return `${clusterIP}:${ports?.[0]?.port ?? 80}`;
  }

  async #answers(application: Application, objects: readonly Manifest[]): Promise<boolean> {
    const lines = application.urls.map((url) => {
      const host = url.split('/')[0]!;
      return `curl -sf -m 4 -o /dev/null -H Host:${host} ${this.#addressOf(application, objects, host)}${url.slice(host.length)} || exit;`;
    });
    const output = await this.type(
      `kubectl exec -n users client -- sh -c '${lines.join('').repeat(REQUESTS)} echo answered'`,
    );
    return output === 'answered\n';
  }
}
