import { valueAt } from '../../../../clients/kubectl/apply/editManifest.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { FieldEdit } from '../../../../protocol/problems.ts';
import type { ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import { fileWith, objectIn } from '../../../panels/editor/change/findObject.ts';
import { addObject, fixObject } from '../../../panels/editor/change/fixObject.ts';
import { storedObject } from '../../../panels/editor/text/showField.ts';
import { clientPod } from '../../traffic/view/manifests.ts';
import { newIngress } from './edits.ts';

const FIRST_LOCAL_PORT = 9000;

/** Edits the Service in its manifest and applies it, as one step of Undo. */
export async function editService(
  { key }: ServiceAccess,
  edits: readonly FieldEdit[],
): Promise<void> {
  const stored = await storedObject(key);
  const file = fileWith(key, stored);
  const written = file ? objectIn(file.text, key)?.info.object : stored;
  // The API server itself drops the fields that it has added.
  const needed = edits.filter(
    ({ op, path }) => op !== 'remove' || valueAt(written, path) !== undefined,
  );
  await fixObject({ object: key }, needed);
}

async function unusedName(kind: string, namespace: string, wanted: string): Promise<string> {
  for (let n = 1; ; n++) {
    const name = n === 1 ? wanted : `${wanted}-${n}`;
    if (!(await storedObject(`${kind}/${namespace}/${name}`))) return name;
  }
}

/** Runs kubectl in the background of the terminal, so that curl can use the port there. */
async function forward({ key, name, ports, portIndex }: ServiceAccess): Promise<void> {
  const local = Math.max(
    FIRST_LOCAL_PORT,
    ...useForwards.getState().map(({ localPort }) => localPort + 1),
  );
  const line = `kubectl port-forward -n ${parseKey(key).namespace} svc/${name} ${local}:${ports[portIndex]!.port} &`;
  const { runInTerminal } = await import('../../../panels/terminal/pageShell.ts');
  await runInTerminal(line, new AbortController().signal);
}

/** Adds a client Pod or an Ingress to the Service's manifest, or starts a port-forward. */
export async function addCaller(
  access: ServiceAccess,
  caller: 'client' | 'entrance' | 'forward',
): Promise<void> {
  const { namespace } = parseKey(access.key);
  if (caller === 'forward') return forward(access);
  if (caller === 'entrance') {
    await addObject(
      newIngress(access, await unusedName('Ingress', namespace, access.name)),
      access.key,
    );
    return;
  }
  const name = await unusedName('Pod', namespace, 'client');
  await addObject({ ...clientPod(name), metadata: { name, namespace } }, access.key);
}
