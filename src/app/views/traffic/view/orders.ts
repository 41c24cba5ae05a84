import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { sessionTransport } from '../../../base/session/transport.ts';

/** Creates objects as `kubectl apply` does. Throws if one is refused. */
export async function applyObjects(all: readonly object[], namespace: string): Promise<void> {
  const code = await fetchClicked(() => import('../../../../clients/kubectl/apply/applyText.ts'));
  if (!code) return;
  const text = all.map((o) => JSON.stringify(o)).join('\n---\n');
  const results = await code.applyText(text, sessionTransport({ run: true, hurry: true }), {
    namespace,
  });
  const refused = results.find((r) => r.code >= 400);
  if (refused) throw new Error(refused.message);
}

/** Deletes objects as `kubectl delete` does. */
export async function deleteObjects(names: readonly string[], namespace: string): Promise<void> {
  const code = await fetchClicked(() =>
    Promise.all([
      import('../../../../clients/terminal/runLine.ts'),
      import('../../../../clients/terminal/Shell.ts'),
    ]),
  );
  if (!code) return;
  const [{ runLine }, { Shell }] = code;
  const line = `kubectl delete ${names.join(' ')} -n ${namespace} --ignore-not-found --wait=false`;
  await runLine(line, new Shell(sessionTransport({ run: true, hurry: true })));
}
