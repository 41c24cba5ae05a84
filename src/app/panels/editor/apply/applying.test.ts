import { beforeEach, describe, expect, it } from 'vitest';
import { LEFT } from '../../../../protocol/messages.ts';
import { connectSession } from '../../../../tooling/testing/connectSession.ts';
import { activeVerdicts, openFile, setText, useEditor } from '../../../base/stores/editorStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { awaitedTexts } from '../opening/awaitedFiles.ts';
import { nameAfterPaste } from '../opening/incoming.ts';
import { applyActive, useApplying } from './applying.ts';

await import('./applyManifest.ts');
await import('../opening/namePasted.ts');

const { sent } = connectSession(undefined, { call: () => ({ code: 0, body: LEFT }) });
beforeEach(() => void sent.splice(0));

/** Returns the Pod and the file of each request. */
const requests = (): readonly string[] =>
  sent.flatMap((m) =>
    m.type === 'call' ? [`${m.path.split('/').at(-1)} from ${m.reads?.[0]?.name}`] : [],
  );

it('does not blame the manifest when the page switches clusters during an Apply', async () => {
  expect(await applyActive()).toBe(false);
  expect(requests()).toHaveLength(1);
  expect(activeVerdicts(useEditor.getState())).toEqual([]);
  expect(useApplying.getState().pending).toBe(false);
});

const pod = (name: string): string => `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\n`;

describe('without a pause', () => {
  it('applies a paste under its new name', async () => {
    nameAfterPaste(pod('pasted'));
    setText(useEditor.getState().active, pod('pasted'));
    await applyActive();
    expect(requests()).toEqual(['pasted from pasted.yaml']);
  });

  it('applies the template that is still downloading', async () => {
    void awaitedTexts.add(Promise.resolve().then(() => openFile('late', pod('late'))));
    await applyActive();
    expect(requests()).toEqual(['late from late.yaml']);
  });

  it('loses none of three Applies', async () => {
    usePlayback.setState({ playing: true });
    const names = ['one', 'two', 'three'];
    await Promise.all(
      names.map((name) => {
        openFile(name, pod(name));
        return applyActive();
      }),
    );
    expect(requests()).toEqual(names.map((name) => `${name} from ${name}.yaml`));
  });
});
