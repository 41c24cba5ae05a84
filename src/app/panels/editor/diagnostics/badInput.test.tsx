import { expect, it } from 'vitest';
import { click, clickId } from '../../../../tooling/testing/page/actions.ts';
import { podOnMap } from '../../../../tooling/testing/page/clusterMap.ts';
import { applyManifest, editor, pasteManifest } from '../../../../tooling/testing/page/editor.ts';
import { expectOne, expectTexts } from '../../../../tooling/testing/page/expectShown.ts';
import { openPage } from '../../../../tooling/testing/page/openPage.ts';
import { button, byRole, bySelector, nth } from '../../../../tooling/testing/page/queries.ts';

const pod = (name: string, more = ''): string => `apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
  - name: c
    image: nginx:1.27
${more}`;

const notes = byRole('listitem', undefined, byRole('list', 'Notes', editor));
const expectNotes = (...texts: RegExp[]) =>
  expectTexts(notes).toEqual(texts.map((text) => expect.stringMatching(text)));

it('several mistakes at once, and a Pod that fits nowhere, are answered at their lines', async () => {
  const { user } = await openPage('/?lang=en&seed=1&pace=10');
  const yaml = pod('Web_1', '    ports:\n    - containerPort: 99999\n');
  await pasteManifest(yaml.replace('spec:', 'spec:\n  restartPolicy: Sometimes'));
  await expectNotes(/^Line 4 .*2 more.*Use web-1/);
  await user.keyboard('{F8}{F8}');
  await expectNotes(/^Line 6 .*must be one of/);
  await clickId('button/apply');
  await expectOne(editor).toHaveTextContent('1 object rejected');
  await click(button('2 more', notes));
  await click(nth(0, button('Original message', notes)));
  await expectNotes(
    /^Line 4 .*The Pod "Web_1" is invalid: metadata\.name: Invalid value: "Web_1": a lowercase/,
    /^Line 6 /,
    /^Line 11 .*between 1 and 65535/,
  );

  await applyManifest(pod('huge', '    resources: { requests: { cpu: "400" } }\n'));
  await click(nth(0, bySelector('button', podOnMap('default/huge', 'Pending'))));
  await expectOne(byRole('region', 'Inspector')).toHaveTextContent(
    /0\/\d nodes are available: .*3 Insufficient cpu/,
  );
});
