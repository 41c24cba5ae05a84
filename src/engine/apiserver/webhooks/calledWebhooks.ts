import type { MutatingWebhook } from '../../api/admissionregistration/webhookFields.ts';
import type { PodSpec } from '../../api/core/pod/fields.ts';
import type { Service } from '../../api/core/service/fields.ts';
import { hasLabels } from '../../api/helpers/labelSelector.ts';
import { templateOf } from '../../api/helpers/podTemplate.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { Environment, WebhookProgram } from '../Task.ts';

/** A workload or a Pod. */
interface Selected extends KubeObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly phase?: string };
}

/** A Job counts only through its Pods, because it ends. */
const SERVER_RESOURCES = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'replicasets',
  'replicationcontrollers',
  'pods',
];

/** Whether `kubarium serve` calls a webhook with a URL: only those on loopback. */
export function isOnLoopback(hook: MutatingWebhook): boolean {
  return /^https:\/\/(127\.0\.0\.1|\[::1\]|localhost)(:\d+)?(\/|$)/.test(
    hook.clientConfig?.url ?? '',
  );
}

/** Returns the Service that a webhook names, if it exists. */
export function serviceOf(hook: MutatingWebhook, env: Environment): Service | undefined {
  const { namespace = '', name = '' } = hook.clientConfig?.service ?? {};
  return env.get('services', namespace, name);
}

/** Returns the workloads and Pods that a Service selects, ready or not. */
function selectedBy({ metadata, spec }: Service, env: Environment): readonly Selected[] {
  const selector = spec?.selector ?? {};
  if (Object.keys(selector).length === 0 || spec?.type === 'ExternalName') return [];
  return SERVER_RESOURCES.flatMap((resource) =>
    env
      .list(resource, metadata?.namespace ?? '')
      .filter((workload) => hasLabels(selector, templateOf(workload)?.metadata?.labels)),
  );
}

/** Returns whether a workload is meant to have Pods, or a Pod is meant to run. */
function isActive({ metadata, spec, status }: Selected): boolean {
  const hasEnded = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  return spec?.replicas !== 0 && !hasEnded && !metadata?.deletionTimestamp;
}

function programOf(workload: KubeObject, env: Environment): WebhookProgram | [] {
  const template = templateOf(workload)!;
  const { namespace = '' } = workload.metadata ?? {};
  const { imagePullSecrets: own, serviceAccountName = 'default' } = template.spec ?? {};
  // Admission gives a Pod without pull Secrets those of its ServiceAccount.
  const account = env.get('serviceaccounts', namespace, serviceAccountName) as PodSpec | undefined;
  const secrets = (own ?? account?.imagePullSecrets ?? []).flatMap(
    ({ name = '' }) => env.get('secrets', namespace, name) ?? [],
  );
  return env.webhookProgram?.(template, secrets) ?? [];
}

/** Returns whether the program behind a Service serves a certificate that can be verified. */
export function hasCertificate(service: Service, env: Environment): boolean {
  const programs = selectedBy(service, env).flatMap((workload) => programOf(workload, env));
  return programs.some((program) => program.hasCertificate);
}

/**
 * Returns whether a webhook is called. The programs of published operators do not run here, so a call
 * to one would refuse every request. It is therefore skipped for as long as it could answer on a real cluster.
 */
export function isCalled(hook: MutatingWebhook, env: Environment): boolean {
  if (!hook.clientConfig?.service) return env.host !== undefined && isOnLoopback(hook);
  const service = serviceOf(hook, env);
  const active = service ? selectedBy(service, env).filter(isActive) : [];
  const programs = active.flatMap((workload) => programOf(workload, env));
  return programs.length === 0 || programs.some((program) => program.isSimulated);
}
