import { expect, it, vi } from 'vitest';
import { LEFT } from '../../../../protocol/messages.ts';
import { activeVerdicts, useEditor } from '../../../base/stores/editorStore.ts';
import { applyActive, useApplying } from './applying.ts';

const call = vi.hoisted(() => vi.fn<() => Promise<object>>());
vi.mock('../../../base/session/session.ts', () => ({
  session: { now: 0, call, separate: vi.fn() },
}));
await import('./applyManifest.ts');

it('does not blame the manifest when the page switches clusters during an Apply', async () => {
  call.mockResolvedValue({ code: 0, body: LEFT });
  expect(await applyActive()).toBe(false);
  expect(call).toHaveBeenCalledOnce();
  expect(activeVerdicts(useEditor.getState())).toEqual([]);
  expect(useApplying.getState().pending).toBe(false);
});
