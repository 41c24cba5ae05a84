import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';

/** Loads the store as a new visit does, with what earlier ones have saved. */
async function visit() {
  vi.runAllTimers();
  vi.resetModules();
  const store = await import('./editorStore.ts');
  const files = () => store.useEditor.getState().files;
  return { ...store, files, names: () => files().map((f) => f.name) };
}

beforeEach(() => {
  vi.useFakeTimers();
  const saved = new Map<string, string>();
  const localStorage = {
    getItem: (key: string) => saved.get(key) ?? null,
    setItem: (key: string, text: string) => saved.set(key, text),
  };
  vi.stubGlobal('window', { localStorage });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe("the editor's files", () => {
  it('are there at the next visit', async () => {
    (await visit()).openFile('mine', 'kind: Pod');
    const next = await visit();
    expect(next.names()).toEqual(['nginx.yaml', 'ubuntu.yaml', 'mine.yaml']);
    expect(next.activeFile(next.useEditor.getState()).text).toBe('kind: Pod');
  });

  it('are neither shown nor overwritten by a visit through a link', async () => {
    (await visit()).openFile('mine', 'kind: Pod');
    const linked = await visit();
    linked.ignoreSavedFiles();
    linked.openFile('linked', 'kind: Service');
    expect(linked.names()).toEqual(['ubuntu.yaml', 'linked.yaml']);
    expect((await visit()).names()).toEqual(['nginx.yaml', 'ubuntu.yaml', 'mine.yaml']);
  });

  it.each(['openFile', 'writeFile'] as const)(
    'stay apart when a closed one comes back after %s',
    async (add) => {
      const editor = await visit();
      const closed = editor.writeFile('closed.yaml', 'a');
      editor.closeFile(closed);
      editor[add]('added', 'b');
      editor.reopenFile();
      editor.setText(closed, 'edited');
      const [, , ...own] = editor.files();
      expect(own.map((f) => f.text)).toEqual(['b', 'edited']);
    },
  );
});
