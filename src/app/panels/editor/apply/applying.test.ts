import { beforeEach, describe, expect, it, vi } from 'vitest';
import { LEFT } from '../../../../protocol/messages.ts';
import { presentReads } from '../../../base/session/fileReads.ts';
import { activeVerdicts, openFile, setText, useEditor } from '../../../base/stores/editorStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { awaitedTexts } from '../opening/awaitedFiles.ts';
import { nameAfterPaste } from '../opening/incoming.ts';
import { applyActive, useApplying } from './applying.ts';

const call = vi.hoisted(() => vi.fn<(request: { path: string }) => Promise<object>>());
vi.mock('../../../base/session/session.ts', () => ({
  session: { now: 0, call, separate: vi.fn() },
}));
await import('./applyManifest.ts');
await import('../opening/namePasted.ts');

it('does not blame the manifest when the page switches clusters during an Apply', async () => {
  call.mockResolvedValue({ code: 0, body: LEFT });
  expect(await applyActive()).toBe(false);
  expect(call).toHaveBeenCalledOnce();
  expect(activeVerdicts(useEditor.getState())).toEqual([]);
  expect(useApplying.getState().pending).toBe(false);
});

const pod = (name: string): string => `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\n`;

describe('without a pause', () => {
  /** The Pod and the file of each request. */
  let sent: string[];

  beforeEach(() => {
    sent = [];
    call.mockImplementation(async ({ path }) => {
      sent.push(`${path.split('/').at(-1)} from ${presentReads()?.[0]?.name}`);
      return { code: 0, body: LEFT };
    });
  });

  it('applies a paste under its new name', async () => {
    nameAfterPaste(pod('pasted'));
    setText(useEditor.getState().active, pod('pasted'));
    await applyActive();
    expect(sent).toEqual(['pasted from pasted.yaml']);
  });

  it('applies the template that is still downloading', async () => {
    void awaitedTexts.add(Promise.resolve().then(() => openFile('late', pod('late'))));
    await applyActive();
    expect(sent).toEqual(['late from late.yaml']);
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
    expect(sent).toEqual(names.map((name) => `${name} from ${name}.yaml`));
  });
});
