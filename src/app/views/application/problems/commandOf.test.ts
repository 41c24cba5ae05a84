import { expect, it } from 'vitest';
import { BROKEN_APPS } from '../../../../tooling/testing/brokenApps.ts';
import { DiagnosisLab } from '../../../../tooling/testing/DiagnosisLab.ts';
import { commandOf } from './commandOf.ts';

/** Its button deletes the object, which no command for a real cluster does. */
const RECREATED = 'load-balancer-no-address';

const FIXES = ['edit', 'create', 'rollBack'].map((does) =>
  BROKEN_APPS.find((app) => app.does === does && !app.addon && app.id !== RECREATED)!,
);

it.each(FIXES)('the command for $id mends it', async (app) => {
  const lab = new DiagnosisLab();
  await lab.break(app);
  const context = (await lab.type('kubectl config current-context')).trim();
  await lab.type(commandOf(lab.findings()[0]!, { context, kubeconfig: '' }));
  await lab.run(20);
  expect(lab.ids()).toEqual([]);
});

it('names the context and its file, each as one word of the shell', () => {
  const finding = { object: 'Pod/shop/web', remedy: { do: 'inspect', object: 'Pod/shop/web' } };
  expect(commandOf(finding as never, { context: 'a; b', kubeconfig: '/my lab' })).toBe(
    "kubectl --context 'a; b' --kubeconfig '/my lab' -n shop describe pod/web",
  );
});

it.each([
  ['Deployment', 'edit'],
  ['PersistentVolumeClaim', 'describe'],
])('offers for the line of a %s: %s', (kind, verb) => {
  const finding = { object: `${kind}/shop/web`, remedy: { do: 'line' } };
  expect(commandOf(finding as never, { context: 'a', kubeconfig: '' })).toContain(` ${verb} `);
});
