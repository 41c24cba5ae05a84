import { listAt } from '../../../../clients/kubectl/print/read.ts';
import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import type { FieldEdit } from '../../../../protocol/problems.ts';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import type { TextKey } from '../../../base/kit/translate.ts';
import { showEditor } from '../../../base/stores/editorStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { openTab } from '../../../base/stores/viewStore.ts';
import { fixObject } from '../../../panels/editor/change/fixObject.ts';
import { noteCommand } from '../../../panels/editor/apply/commandNote.ts';
import { storedObject } from '../../../panels/editor/text/showField.ts';

/** Returns a function that runs changes in order, because each starts from what the one before has left. */
function createQueue() {
  let last = Promise.resolve(true);
  return (change: () => Promise<boolean | void>): Promise<boolean> => {
    last = last.then(change).catch(reportFailure).then(Boolean);
    return last;
  };
}

// An edit waits while the clock is paused, and must not hold up a command.
const queueEdit = createQueue();
const queueCommand = createQueue();

/** Resolves to whether the cluster has the change. */
async function edit({ owner: object }: ImageOrigin, change: FieldEdit): Promise<boolean> {
  return (await fixObject({ object }, [change])) === 'applied';
}

/** The terminal would cover a part of the picture, so it opens only to show an error. */
async function run(line: string): Promise<boolean> {
  const terminal = await fetchClicked(() => import('../../../panels/terminal/pageShell.ts'));
  if (!terminal) return false;
  const { exitCode } = await terminal.runInTerminal(line, new AbortController().signal);
  const hasWorked = exitCode === 0;
  if (hasWorked) noteCommand(line, 'origin:ran');
  else openTab('terminal');
  return hasWorked;
}

/** Says why an input cannot work. A tooltip alone would not reach a phone. */
export function explain(why: TextKey): void {
  noteCommand('', why);
  showEditor();
}

/** Runs a line in the terminal. */
export function runCommand(line: string): Promise<unknown> {
  return queueCommand(() => run(line));
}

/** Sets the container's `imagePullPolicy` in the manifest, and applies it. */
export function setPolicy(origin: ImageOrigin, value: ImageOrigin['policy']): Promise<boolean> {
  const path = [...origin.fields!.container, 'imagePullPolicy'];
  return queueEdit(() => edit(origin, { op: 'set', path, value }));
}

/** Sets the number of replicas in the manifest, and applies it. */
export function setReplicas(origin: ImageOrigin, value: number): Promise<boolean> {
  return queueEdit(() => edit(origin, { op: 'set', path: ['spec', 'replicas'], value }));
}

/** Gives the Pods a Secret that works, or takes it away. Their other Secrets may serve other containers, and stay. */
export function toggleSecret(origin: ImageOrigin): Promise<unknown> {
  const { secret, workingSecret, owner, fields } = origin;
  const path = [...fields!.spec, 'imagePullSecrets'];
  return queueEdit(async () => {
    if (!secret || !workingSecret) return;
    const stored = await storedObject(owner);
    const listed = listAt(stored, path.join('.')).map((item) => item['name']);
    const isValid = secret.state === 'valid';
    if (isValid && !listed.includes(secret.name)) return explain('origin:secret.inherited');
    if (!isValid && workingSecret.create && !(await run(workingSecret.create))) return;
    if (!isValid && listed.includes(workingSecret.name))
      return workingSecret.create ? undefined : explain('origin:secret.listed');
    const dropped = isValid || secret.state === 'misnamed' ? secret.name : undefined;
    const kept = listed.filter((name) => name !== dropped);
    const value = (isValid ? kept : [...kept, workingSecret.name]).map((name) => ({ name }));
    await edit(origin, value.length > 0 ? { op: 'set', path, value } : { op: 'remove', path });
  });
}
