import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { experimentSource } from '../../../tooling/testing/experiments/experimentSource.ts';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';
import { encodeText } from '../link/shareCode.ts';
// Compiling the parser must not count toward the first test's time.
import './ExperimentEntry.ts';

const SOURCE = experimentSource(['{ id: n, path: spec.replicas, values: [1, 2] }']);

const fragmentOf = async (source: string) => `#experiment=${await encodeText(source)}`;

beforeEach(() => void stubBrowserStorage());

async function openTab() {
  vi.resetModules();
  const { loadLinkedExperiment } = await import('./loadLinkedExperiment.ts');
  const { documentsOf, storeDocuments } = await import('../documents/documents.ts');
  return {
    storeDocuments,
    open: (url: string) => loadLinkedExperiment(new URL(url, 'http://localhost/')),
    keys: () => documentsOf('experiment').map(({ key }) => key),
  };
}

it('keeps a linked experiment once, and never replaces a different one with its id', async () => {
  const tab = await openTab();
  const other = SOURCE.replace('Why?', 'How?');
  for (const source of [SOURCE, other, SOURCE, other]) await tab.open(await fragmentOf(source));
  expect(tab.keys()).toEqual(['sample', 'sample-2']);
  await tab.storeDocuments();
  const next = await openTab();
  expect(await next.open('?experiment=own:sample')).toMatchObject({ value: { source: SOURCE } });
});

it('does not take a numbered file name for a share code', async () => {
  const tab = await openTab();
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('location', new URL('http://localhost/'));
  vi.stubGlobal('window', globalThis);
  vi.doMock('../download/fetchCourse.ts', () => ({
    fetchCourse: (name: string) => Promise.resolve({ value: { [name]: SOURCE } }),
  }));
  expect(await tab.open('?experiment=01.liveness.yaml')).toHaveProperty('value.source', SOURCE);
});

it('keeps no built-in experiment, embed or draft, and says why a link does not open', async () => {
  const tab = await openTab();
  const fragment = await fragmentOf(SOURCE);
  for (const url of [
    '?experiment=deploy',
    `?embed=experiment${fragment}`,
    `?experiment=draft${fragment}`,
  ])
    expect(await tab.open(url)).toHaveProperty('value');
  const broken = {
    noExperiment: '?experiment=constructor',
    ownExperiment: '?experiment=own:deploy',
    experimentLink: fragment.slice(0, -20),
  };
  for (const [code, url] of Object.entries(broken))
    expect(await tab.open(url)).toMatchObject({ problems: [{ code }] });
  expect(await tab.open('?lang=ko')).toBeUndefined();
  expect(tab.keys()).toEqual([]);
});
