import type { Volume } from '../../api/core/pod/containerFields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { PLACEHOLDER_CERTIFICATE } from '../../api/core/serviceaccount/token.ts';
import { absolutePath } from '../../shell/paths.ts';
import type { PodOnNode } from '../downwardApi.ts';
import { downwardText } from '../downwardApi.ts';
import type { Fetched } from '../references.ts';
import { dataOf, isTokenVolume, referenceKey } from '../references.ts';
import type { ProjectedFiles, TokenSource } from '../../runtime/files/ContainerMount.ts';

/** A Pod with the objects behind its volumes. */
export interface VolumeSources extends PodOnNode {
  readonly fetched: Fetched;
}

type Source = NonNullable<NonNullable<Volume['projected']>['sources']>[number];

const ROOT_CA = new Map([['ca.crt', PLACEHOLDER_CERTIFICATE]]);

/** The API server extends the default token's 3607 seconds to a year. */
const YEAR_SECONDS = 365 * 86_400;

function tokenSource({ metadata, spec }: Pod, source: Source): TokenSource {
  const { audience, expirationSeconds = 3600 } = source.serviceAccountToken!;
  return {
    namespace: metadata?.namespace ?? '',
    account: spec?.serviceAccountName ?? 'default',
    pod: { name: metadata?.name ?? '', uid: metadata?.uid ?? '' },
    ...(audience && { audience }),
    seconds: expirationSeconds === 3607 ? YEAR_SECONDS : expirationSeconds,
  };
}

/** Returns whether the kubelet writes a volume's files. */
export function isProjected(v: Volume): boolean {
  return (v.projected ?? v.configMap ?? v.secret ?? v.downwardAPI) !== undefined;
}

/**
 * Returns the files of a ConfigMap, Secret, downward API or projected volume, or why it cannot be
 * set up. Models: pkg/volume/projected collectData
 */
export function projectedFiles(v: Volume, from: VolumeSources): ProjectedFiles | string {
  const usualMode = (v.projected ?? v.configMap ?? v.secret ?? v.downwardAPI)?.defaultMode ?? 0o644;
  const files: [string, ProjectedFiles[string]][] = [];
  const errors: string[] = [];
  const add = (item: { path?: string; mode?: number }, content: string | TokenSource): void => {
    const path = absolutePath('/', item.path ?? '').slice(1);
    files.push([path, { content, mode: item.mode ?? usualMode }]);
  };
  const single: Source = v.secret
    ? { secret: { ...v.secret, name: v.secret.secretName ?? '' } }
    : v;
  for (const source of v.projected?.sources ?? [single]) {
    if (source.serviceAccountToken) add(source.serviceAccountToken, tokenSource(from.pod, source));
    for (const item of source.downwardAPI?.items ?? []) add(item, downwardText(item, from));
    const ref = source.configMap ?? source.secret;
    if (!ref) continue;
    const kind = source.configMap ? 'configmap' : 'secret';
    const object = from.fetched[referenceKey({ kind, name: ref.name ?? '' })];
    if (!object && !isTokenVolume(v)) {
      if (!ref.optional) errors.push(`${kind} "${ref.name}" not found`);
      continue;
    }
    const data = object ? dataOf(object, true) : ROOT_CA;
    if (!ref.items?.length) for (const [path, content] of data) add({ path }, content);
    for (const item of ref.items ?? []) {
      const content = data.get(item.key ?? '');
      if (content !== undefined) add(item, content);
      else if (ref.optional) continue;
      else if (kind === 'secret') errors.push(`references non-existent secret key: ${item.key}`);
      else errors.push(`configmap references non-existent config key: ${item.key}`);
    }
  }
  if (errors.length > 1 && v.projected) return `[${errors.join(', ')}]`;
  return errors[0] ?? Object.fromEntries(files);
}
