import { literals } from '../../../protocol/markup.ts';
import { translate, wordingLanguage } from '../../base/kit/translate.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { kindNameOf, objectRef } from '../../base/story/objectKey.ts';
import { fitsTitle, nameObjects } from './nameAction.ts';
import type { Action } from './readAction.ts';
import type { Details } from './readDetails.ts';
import { isReady } from './readDetails.ts';

function nameNodes(): string {
  const all = Object.values(readCluster().nodes).filter(({ status }) => status !== 'Absent');
  const ready = all.filter(({ status }) => status === 'Ready').length;
  return translate('proposal:result.nodes', { ready, count: all.length });
}

function namePods(namespace: string, { pods }: Details): string {
  const all = [...pods.values()].filter(({ metadata }) => metadata?.namespace === namespace);
  const objects = nameObjects([`Namespace/${namespace}`]);
  if (all.length === 0) return translate('proposal:result.noPods', { objects });
  const ready = all.filter(isReady).length;
  return translate('proposal:result.ready', { objects, ready, count: all.length });
}

/** Returns a kind as it follows a number. Korean has no plural. */
function countedKind(resource: string, count: number): string {
  const kind = kindNameOf(resource);
  if (count === 1 || wordingLanguage() === 'ko') return kind;
  // The resource has the ending of the plural, and the kind has the capitals.
  return kind.slice(0, -1) + resource.slice(kind.length - 1);
}

/** Says how many of the objects that a command has listed are ready, or else how many there are; or returns ''. */
export function nameList({ read, listed: count }: Action, details: Details): string {
  if (read?.do !== 'request') return '';
  const { resource, namespace } = objectRef(read.path);
  const { labelSelector = [], fieldSelector = [] } = read.query ?? {};
  const selector = [labelSelector, fieldSelector].flat().filter(Boolean).join(',');
  if (!selector && !readCluster().large) {
    if (resource === 'nodes') return nameNodes();
    if (resource === 'pods' && namespace) return namePods(namespace, details);
  }
  if (count === undefined || (selector && !fitsTitle(selector))) return '';
  const kind = countedKind(resource, count);
  const place = selector ? 'selector' : namespace ? 'namespace' : 'cluster';
  const values = { count, ...literals({ kind, selector, namespace }) };
  return translate(`proposal:list.${place}`, values);
}
