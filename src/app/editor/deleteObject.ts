import { infoKey } from '../../kubectl/apply/applyObject.ts';
import { Client } from '../../kubectl/client/Client.ts';
import { manifestObjects } from '../../kubectl/manifest/manifestObjects.ts';
import { session } from '../session/session.ts';
import { transport } from '../session/transport.ts';
import { useCluster, writeRows } from '../stores/clusterStore.ts';
import { namespaceOf, useContextOf } from '../stores/contextStore.ts';
import { usePlayback } from '../stores/playback.ts';
import { selectionOfKey } from '../stores/selectedKey.ts';
import { want } from '../stores/wanted.ts';

/** Resolves to true when the object has left the map and the caption was read; to false after a seek. */
function gone(uid: string, epoch: number): Promise<boolean> {
  return new Promise((resolve) => {
    const check = (): void => {
      const now = useCluster.getState();
      const left = now.epoch !== epoch;
      if (!left && (now.pods.get(uid) ?? now.objects[uid] ?? usePlayback.getState().reading))
        return;
      for (const stop of stops) stop();
      resolve(!left);
    };
    const stops = [useCluster.subscribe(check), usePlayback.subscribe(check)];
    check();
  });
}

/** Brings an object of a large cluster into the page. Resolves to its uid, or '' if it is absent. */
async function loadRow(key: string): Promise<string> {
  if (!useCluster.getState().large) return '';
  writeRows({ ...(await session.order({ ask: 'overview', keys: [key] })), gone: {} }, {});
  return selectionOfKey(key);
}

/**
 * The first half of `kubectl replace --force`: deletes one object of a manifest and waits until it is
 * gone. Resolves to whether the manifest is to be applied now; rejects when the deletion is refused.
 */
export async function deleteObject(text: string, key: string): Promise<boolean> {
  const rule = { namespace: namespaceOf(useContextOf.getState()), enforce: false };
  const info = manifestObjects(text, 'STDIN', rule).infos.find((i) => infoKey(i) === key);
  want('deletion', key);
  const uid = selectionOfKey(key) || (await loadRow(key));
  if (!info || uid === '') return true;
  const { epoch } = useCluster.getState();
  const client = new Client(transport, () => undefined, new AbortController().signal);
  await client.delete(
    info.kind,
    { namespace: info.namespace, name: info.name },
    { propagationPolicy: 'Background' },
    {},
  );
  return gone(uid, epoch);
}
