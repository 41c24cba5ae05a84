import i18next from 'i18next';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { initReactI18next } from 'react-i18next';
import { beforeAll, expect, it } from 'vitest';
import type { PicturedStep } from '../../../../course/lessons/lecture/Lecture.ts';
import { startConfig } from '../../../../course/lessons/startConfig.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { mirror, readCluster } from '../../../base/stores/clusterStore.ts';
import texts from '../lecture.en.json';
import { useLectures } from '../lectureList.ts';
import { Rehearsal } from '../Rehearsal.ts';
import type { Slide } from '../Slide.ts';
import { ObjectTree } from '../../../views/objects/ObjectTree.tsx';
import { NamespaceRows } from '../../../views/objects/NamespaceRows.tsx';
import { readNamespaces } from '../../../views/objects/readNamespaces.ts';

const world = new LessonWorld();
const { lecture } = useLectures.getState()[0]!;
const chapter = lecture.chapters.find(({ steps }) => steps.some(({ id }) => id === 'workloads'))!;
let slides: readonly (readonly Slide[])[];

beforeAll(async () => {
  await i18next.use(initReactI18next).init({ lng: 'en', resources: { en: { lecture: texts } } });
  await world.order({ ask: 'start', config: startConfig(chapter.start), paused: true });
  slides = await new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
}, 120_000);

/** Goes to a step of the built-in lecture, and returns what its picture is drawn from. */
async function open(id: string) {
  const index = chapter.steps.findIndex((step) => step.id === id);
  const { light, remarks } = chapter.steps[index] as PicturedStep;
  const slide = slides[index]![0]!;
  mirror(await world.frameAt(slide.at));
  return {
    cluster: readCluster(),
    slide,
    light,
    remarks: new Map(Object.keys(remarks).map((key) => [key, ''])),
  };
}

/** Returns the sorted rows that `kubectl get` prints for some fields, without the empty ones. */
async function get(what: string, ...fields: string[]): Promise<string[]> {
  const columns = fields.map((field) => `C:.${field}`).join();
  const { output } = await world.run(
    `kubectl get ${what} --no-headers -o 'custom-columns=${columns}'`,
  );
  return all(output.replaceAll('<none>', '').replace(/ +/g, ' '), /^(\S.*?) ?$/gm).sort();
}

const all = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map((match) => match[1]!);
const partsOf = (html: string, name: string) =>
  html.split(new RegExp(`class="objects-${name}[ "]`)).slice(1);
const podsIn = (html: string) => all(html, /data-id="Pod\/[^/]+\/([^"]+)"/g);
const claimsIn = (html: string) => all(html, /objects-claim [^>]*title="([^"]+)"/g);
const CLAIMS = 'spec.volumes[*].persistentVolumeClaim.claimName';

it('connects the Service to its endpoints and each Pod to its claim, in their namespaces', async () => {
  const html = renderToStaticMarkup(createElement(ObjectTree, await open('basic-objects')));
  const [first = '', second = ''] = partsOf(html, 'namespace');
  const [served = '', stateful = ''] = partsOf(first, 'group');
  const [endpoints] = await get('endpointslices -l app=web', 'endpoints[*].targetRef.name');
  expect(podsIn(served).sort()).toEqual(endpoints!.split(',').sort());
  expect(all(served, /<code[^>]*>(.*?)</g)).toEqual(await get('service web', 'spec.clusterIP'));

  const pods = await get('pods', 'metadata.name', CLAIMS);
  const claimed = partsOf(stateful, 'line').map((line) =>
    [...podsIn(line), ...claimsIn(line)].join(' '),
  );
  expect(claimed).toEqual(pods.filter((row) => row.includes(' ')));
  expect(first).toContain(`+ ${pods.length - podsIn(first).length} Pods`);
  expect(podsIn(second)).toEqual(await get('pods -n team-a', 'metadata.name'));
});

it('puts each Pod in the row of its controller and the column of its node', async () => {
  const html = renderToStaticMarkup(createElement(ObjectTree, await open('workloads')));
  const nodes = all(html, /class="node-title .*?<b[^>]*>(.*?)</g);
  const drawn = partsOf(html, 'row').flatMap((row) => {
    const owner = all(row, /<p><b[^>]*>(\w+)</g).at(-1);
    return partsOf(row, 'cell').flatMap((cell, i) =>
      podsIn(cell).map((pod) => `${owner} ${nodes[i]} ${pod}`),
    );
  });
  expect(drawn.sort()).toEqual(
    await get('pods', 'metadata.ownerReferences[0].kind', 'spec.nodeName', 'metadata.name'),
  );
  expect(all(drawn.join(), /DaemonSet (\S+)/g)).toEqual(['worker-1', 'worker-2', 'worker-3']);
});

it('counts or names what is in each of the default namespaces', async () => {
  const { cluster, remarks } = await open('first-namespaces');
  const [names, pods] = [[...remarks.keys()], [...cluster.pods.values()]];
  const html = renderToStaticMarkup(
    createElement(NamespaceRows, {
      names,
      pods,
      remarks,
      listed: await readNamespaces(world.order),
    }),
  );
  const rows = partsOf(html, 'flow');
  expect(rows).toHaveLength(4);
  for (const [i, row] of rows.entries()) {
    const namesOf = (kind: string) => get(`${kind} -n ${names[i]}`, 'metadata.name');
    const cards = row.split('objects-chip')[0]!.split('pod-card').slice(1);
    const count = cards.reduce((sum, card) => sum + Number(all(card, /×(\d+)/g)[0] ?? 1), 0);
    expect(await namesOf('Pod')).toHaveLength(count);
    for (const kind of ['Service', 'Lease', 'ConfigMap']) {
      const real = await namesOf(kind);
      const labels = all(row, new RegExp(`>${kind}</span><b[^>]* title="([^"]+)"`, 'g'));
      const named = real.filter((name) => name !== 'kube-root-ca.crt');
      expect([named, [`×${real.length}`]]).toContainEqual(labels);
    }
  }
});
