import { apiVersionOf } from '../../engine/api/Kind.ts';
import { KINDS } from '../../engine/api/kinds.ts';
import { baseName } from '../../engine/shell/paths.ts';
import { decodeFile } from '../../kubectl/manifest/decodeManifest.ts';
import { readManifest } from '../../kubectl/manifest/readManifest.ts';
import type { Json } from '../../kubectl/print/read.ts';
import { labelsAt, listAt, textAt } from '../../kubectl/print/read.ts';
import { GoTemplate, TemplateSet } from '../../go/template/GoTemplate.ts';
import { fixed } from '../../go/template/templateFunctions.ts';
import type { Chart } from './Chart.ts';
import { SPRIG } from './sprig.ts';
import { mergeValues } from './values.ts';

/** Helm installs kinds in this order, and other kinds after them. */
const ORDER =
  `PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodDisruptionBudget ServiceAccount
  Secret ConfigMap StorageClass PersistentVolume PersistentVolumeClaim CustomResourceDefinition ClusterRole
  ClusterRoleBinding Role RoleBinding Service DaemonSet Pod ReplicationController ReplicaSet Deployment
  HorizontalPodAutoscaler StatefulSet Job CronJob IngressClass Ingress APIService`.split(/\s+/);

/** A rendered YAML document. */
export interface Rendered {
  /** The template's path within the chart. */
  readonly path: string;
  readonly kind: string;
  /** The events of a hook; '' for other objects. */
  readonly hook: string;
  /** Begins with `---` and the name of its source. */
  readonly text: string;
}

/** The release for which a chart is rendered. */
interface Target {
  readonly name: string;
  readonly namespace: string;
  readonly version: number;
  readonly config: Json;
}

function builtInObjects(
  { metadata, values, files }: Chart,
  { name, namespace, version, config }: Target,
): Json {
  const fields = Object.entries({ appVersion: '', ...metadata }).map(([key, value]) => [
    key.replace(/^api|^./, (start) => start.toUpperCase()),
    typeof value === 'object' ? value : String(value as unknown as number),
  ]);
  const Has = (wanted: unknown): boolean =>
    KINDS.some((k) => wanted === apiVersionOf(k) || wanted === `${apiVersionOf(k)}/${k.kind}`);
  const KubeVersion = { Version: 'v1.36.3', GitVersion: 'v1.36.3', Major: '1', Minor: '36' };
  return {
    Values: structuredClone(mergeValues(values, config, true)),
    Chart: Object.fromEntries(fields),
    Release: {
      Name: name,
      Namespace: namespace,
      Revision: version,
      IsInstall: version === 1,
      IsUpgrade: version > 1,
      Service: 'Helm',
    },
    Capabilities: { KubeVersion, APIVersions: { Has } },
    Files: {
      Get: (path: string) =>
        (!/^(?:templates\/|(?:Chart|values)\.yaml$)/.test(path) && files.get(path)) || '',
    },
  };
}

function documentsOf(output: string, chart: string, path: string): readonly Rendered[] {
  return output.split(/^---/m).flatMap((part) => {
    if (part.trim() === '') return [];
    const [doc] = readManifest(part);
    if (doc?.mistake)
      throw new Error(`YAML parse error on ${chart}/${path}: ${doc.mistake.message}`);
    const hook = labelsAt(doc?.value, 'metadata.annotations')['helm.sh/hook'] ?? '';
    const text = `---\n# Source: ${chart}/${path}\n${part.trim()}\n`;
    return [{ path, kind: textAt(doc?.value, 'kind'), hook, text }];
  });
}

function rank({ kind, hook }: Rendered): number {
  const place = ORDER.includes(kind) ? ORDER.indexOf(kind) : ORDER.length;
  return hook === '' ? place : place + ORDER.length + 1;
}

/** Returns a chart's documents in the order of installation, hooks last, and its notes. */
export function render(
  chart: Chart,
  target: Target,
): { documents: readonly Rendered[]; notes: string } {
  const paths = [...chart.files.keys()].sort();
  if (
    listAt(chart.metadata, 'dependencies').length > 0 ||
    paths.some((p) => p.startsWith('charts/'))
  )
    throw new Error('not modelled: the dependencies of a chart');
  const name = textAt(chart.metadata, 'name');
  const set: TemplateSet = new TemplateSet({
    ...SPRIG,
    include: fixed(2, ([template, data]) => set.text(String(template), data, 'zero')),
    tpl: fixed(2, ([source, data]) =>
      new GoTemplate(String(source), 'tpl', set).text(data, 'zero'),
    ),
  });
  const templates = paths
    .filter((path) => path.startsWith('templates/'))
    .map(
      (path) =>
        [
          path,
          new GoTemplate(decodeFile(path, chart.files.get(path)!), `${name}/${path}`, set),
        ] as const,
    );
  const objects = builtInObjects(chart, target);
  const documents: Rendered[] = [];
  let notes = '';
  for (const [path, template] of templates.filter(([p]) => !baseName(p).startsWith('_'))) {
    const Template = { Name: `${name}/${path}`, BasePath: `${name}/templates` };
    const output = template.text({ ...objects, Template }, 'zero').replaceAll('<no value>', '');
    if (path === 'templates/NOTES.txt') notes = output.trim();
    else documents.push(...documentsOf(output, name, path));
  }
  return { documents: documents.sort((a, b) => rank(a) - rank(b)), notes };
}
