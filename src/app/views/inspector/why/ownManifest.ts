import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { kindOfObject } from '../../../../engine/api/kinds.ts';
import { apiPath } from '../../../../engine/api/apiPath.ts';
import { editableText } from '../../../../kubectl/resources/editableText.ts';
import { session } from '../../../base/session/session.ts';

/** Returns the object whose template made a Pod, as far as it can be read; else the Pod itself. */
async function makerOf(pod: KubeObject): Promise<KubeObject> {
  const namespace = pod.metadata?.namespace ?? '';
  let found = pod;
  for (;;) {
    const owner = found.metadata?.ownerReferences?.find((o) => o.controller);
    const kind = owner && kindOfObject(owner.apiVersion ?? '', owner.kind ?? '');
    if (!kind || kind.kind === 'CronJob') return found;
    const { code, body } = await session.call({
      method: 'GET',
      path: apiPath(kind, namespace, owner.name),
      run: true,
    });
    if (code !== 200) return found;
    found = body as KubeObject;
  }
}

/** Returns the manifest that a Pod comes from, read from the cluster, and a name for it. */
export async function ownManifest(pod: KubeObject): Promise<{ name: string; text: string }> {
  const maker = await makerOf(pod);
  return { name: maker.metadata?.name ?? 'pod', text: editableText(maker) };
}
