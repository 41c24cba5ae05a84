import type { MutatingWebhookConfiguration as Configuration } from '../../../engine/api/admissionregistration/webhookFields.ts';
import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { ClusterKeyframe } from '../../../engine/Cluster.ts';
import { requestInfo } from '../../../engine/apiserver/requestInfo.ts';
import { prefixOf } from '../../../engine/apiserver/storage.ts';
import { loaded } from './addDiskAndServers.ts';

// A recording of 1.4 or earlier never waited for a webhook behind a Service, and may have none that
// answers. So such a webhook has `failurePolicy: Ignore` until the recording ends.

const RESOURCES = ['mutatingwebhookconfigurations', 'validatingwebhookconfigurations'];

/** Whether each webhook behind a Service has `failurePolicy: Fail`, by its name. */
type Policies = Readonly<Record<string, boolean>>;

/** The policies of all configurations, by `RESOURCE/NAME`. */
export type Registered = ReadonlyMap<string, Policies>;

function policiesOf({ webhooks }: Configuration): Policies {
  // A patch can name a webhook without saying anything about its policy.
  const stated = (Array.isArray(webhooks) ? webhooks : []).filter(
    (hook) => !hook?.clientConfig?.url && (hook?.failurePolicy ?? hook?.clientConfig?.service),
  );
  return Object.fromEntries(stated.map((hook) => [hook.name, hook.failurePolicy !== 'Ignore']));
}

/** Returns the configuration that a command writes or deletes. */
function targetOf(command: ClusterCommand) {
  if (command.do !== 'request' || command.method === 'GET') return undefined;
  const { resource, name } = requestInfo(command.path);
  if (!RESOURCES.includes(resource) || command.query?.['dryRun'] !== undefined) return undefined;
  const body = (command.body ?? {}) as Configuration;
  return { request: command, body, key: `${resource}/${name || body.metadata?.name}` };
}

/** Returns a command that registers its webhooks with `failurePolicy: Ignore`. */
export function withTolerantWebhooks(command: ClusterCommand): ClusterCommand {
  const target = targetOf(command);
  const policies = target ? policiesOf(target.body) : {};
  if (!target || Object.keys(policies).length === 0) return command;
  const webhooks = target.body.webhooks!.map((hook) =>
    policies[hook?.name ?? ''] ? { ...hook, failurePolicy: 'Ignore' } : hook,
  );
  return { ...target.request, body: { ...target.body, webhooks } };
}

/** Returns what is registered after a command, as it was recorded. */
export function registeredAfter(before: Registered, command: ClusterCommand): Registered {
  const target = targetOf(command);
  if (!target) return before;
  const { request, body, key } = target;
  const after = new Map(before);
  if (request.method === 'DELETE') after.delete(key);
  else if (request.method !== 'PATCH') after.set(key, policiesOf(body));
  else if (!Array.isArray(body)) after.set(key, { ...before.get(key), ...policiesOf(body) });
  // A JSON patch is replayed as it is, so the policy that it sets is already the user's own.
  else if (JSON.stringify(body).includes('failurePolicy'))
    after.set(key, Object.fromEntries(Object.keys(before.get(key) ?? {}).map((n) => [n, false])));
  return after;
}

/** Returns what the most recent member of etcd has stored. */
export function registeredIn({ sim }: ClusterKeyframe): Registered {
  const [newest] = sim.actors
    .flatMap(({ name, saved }) =>
      saved && name.endsWith('/etcd') ? [saved.parts[saved.names!.indexOf('etcd')]!] : [],
    )
    .sort((a, b) => Number(b['revision']) - Number(a['revision']));
  const registered = new Map<string, Policies>();
  if (!newest) return registered;
  const store = loaded<{ readonly value: Configuration }>(newest['kvs']);
  for (const resource of RESOURCES) {
    for (const key of store.keys().filter((one) => one.startsWith(prefixOf(resource, '')))) {
      const { value } = store.get(key)!;
      registered.set(`${resource}/${value.metadata?.name}`, policiesOf(value));
    }
  }
  return registered;
}

/** Returns the names of the configurations that have a webhook behind a Service. */
export function configurationNames(registered: Registered): readonly string[] {
  const used = [...registered].filter(([, policies]) => Object.keys(policies).length > 0);
  return [...new Set(used.map(([key]) => key.slice(key.indexOf('/') + 1)))];
}

/** Returns the patches that give a policy to the webhooks that were registered with `Fail`. */
export function policyPatches(
  registered: Registered,
  failurePolicy: 'Ignore' | 'Fail',
): readonly ClusterCommand[] {
  return [...registered].flatMap(([key, policies]) =>
    Object.keys(policies)
      .filter((name) => policies[name])
      .map((name) => ({
        do: 'request',
        method: 'PATCH',
        path: `/apis/admissionregistration.k8s.io/v1/${key}`,
        // These two keep it out of Undo and the captions, because the user has not made it.
        query: { continues: 'true' },
        background: true,
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { webhooks: [{ name, failurePolicy }] },
      })),
  );
}
