import { labelsAt, textAt } from '../../../kubectl/print/read.ts';
import type { Log } from '../messages.ts';
import { prefixing } from '../messages.ts';
import type { Struct } from '../readYaml.ts';
import { readStruct } from '../readYaml.ts';

/** Helm installs kinds in this order, and other kinds after them by name. */
const ORDER = `PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy
  PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume
  PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleList ClusterRoleBinding
  ClusterRoleBindingList Role RoleList RoleBinding RoleBindingList Service DaemonSet Pod
  ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job CronJob
  IngressClass Ingress APIService MutatingWebhookConfiguration ValidatingWebhookConfiguration`.split(
  /\s+/,
);

const EVENT = /^(?:(?:pre|post)-(?:install|delete|upgrade|rollback)|test)$/;

const HEAD: Struct = {
  name: 'util.SimpleHead',
  fields: {
    apiVersion: 'string',
    kind: 'string',
    metadata: {
      name: String.raw`struct { Name string "json:\"name\""; Annotations map[string]string "json:\"annotations\"" }`,
      fields: { name: 'string', annotations: 'map[string]string' },
    },
  },
};

/** A rendered YAML document. */
export interface Manifest {
  /** The path of its template, which begins with the chart's name. */
  readonly path: string;
  readonly kind: string;
  readonly manifest: string;
  /** The events of a hook; none for other objects. */
  readonly events: readonly string[];
}

/** Cuts a text at each line that begins with `---`. The space around such a line belongs to it. */
export function splitManifests(text: string): readonly string[] {
  const parts = text.trimStart().split(/(?:^|\n)---\s*/);
  return parts.map((part, i) => (i < parts.length - 1 ? part.trimEnd() : part)).filter(Boolean);
}

/** Returns documents as Helm prints and stores them. */
export function joinManifests(all: readonly Pick<Manifest, 'path' | 'manifest'>[]): string {
  return all.map(({ path, manifest }) => `---\n# Source: ${path}\n${manifest}\n`).join('');
}

/** Reads what Helm needs to know about a document before it parses the whole object. */
export function manifestHead(manifest: string) {
  const head = readStruct(manifest, HEAD);
  return {
    kind: textAt(head, 'kind'),
    name: textAt(head, 'metadata.name'),
    annotations: labelsAt(head, 'metadata.annotations'),
  };
}

function manifestOf(path: string, manifest: string, log: Log): Manifest | undefined {
  const { kind, annotations } = prefixing(`YAML parse error on ${path}: `, () =>
    manifestHead(manifest),
  );
  const hookTypes = annotations['helm.sh/hook'];
  const events = (hookTypes?.split(',') ?? []).map((name) =>
    name.trim().toLowerCase().replace('test-success', 'test'),
  );
  if (events.every((name) => EVENT.test(name))) return { path, kind, manifest, events };
  log('INFO', 'skipping unknown hooks', { hookTypes: hookTypes! });
  return undefined;
}

/** Returns the documents of rendered templates in the order of installation. Models: helm manifest_sorter.go */
export function sortManifests(outputs: ReadonlyMap<string, string>, log: Log): readonly Manifest[] {
  const rank = ({ kind }: Manifest): number =>
    ORDER.includes(kind) ? ORDER.indexOf(kind) : ORDER.length;
  return [...outputs.keys()]
    .filter((path) => !path.endsWith('NOTES.txt'))
    .sort()
    .flatMap((path) =>
      splitManifests(outputs.get(path)!).flatMap((text) => manifestOf(path, text, log) ?? []),
    )
    .sort((a, b) => rank(a) - rank(b) || Number(a.kind > b.kind) - Number(a.kind < b.kind));
}
