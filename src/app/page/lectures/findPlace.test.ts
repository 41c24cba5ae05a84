import { describe, expect, it } from 'vitest';
import { lectureOutline } from '../../../course/lessons/lecture/outline.ts';
import { findPlace } from './findPlace.ts';
import { useLectures } from './lectureList.ts';

/** Each step of the first release with its number of slides, read from that release's page. */
const RELEASED =
  `start:1 control-plane:1 workers:1 add-ons:1 three-schedulers:2 power-off:1 lease:4 etcd:1
  write:5 election:5 four-members:2 even:3 api-server:1 nginx:1 apply:5 whom-it-tells:2
  schedule:4 start-pod:4 picky:1 pending:1 controllers:1 deployment:4 chain:1 delete-one:2
  scale:1 kubelet:1 probe:1 break-probe:4 kube-proxy:1 service:1 userspace:6 iptables:6
  ipvs:3 nftables:3 tries-again:2 retry:3 no-retry:2 race:1 race-large:1 objects:1
  basic-objects:1 workloads:1 namespaces:1 same-name:2 template:1 kind:1 metadata:1 spec:1
  no-command:2 back-off:1 fix:1 recap:1`
    .split(/\s+/)
    .map((word) => word.split(':') as [string, string]);

/** The steps that were dropped, with those that open in their place. */
const NEIGHBOURS: Readonly<Record<string, string>> = { chain: 'delete-one' };

const entry = useLectures.getState()[0]!;

function idAt(text: string, of = entry): string {
  const place = findPlace(of, text);
  return 'value' in place
    ? lectureOutline(of.lecture)[place.value.step]!.step.id
    : place.problems[0]!.code;
}

describe('the addresses of the built-in lecture', () => {
  it('open every released slide in its step, by id and by number', () => {
    const wanted = RELEASED.flatMap(([id, slides], i) =>
      ['', ...Array.from({ length: Number(slides) }, (_, n) => `.${n + 1}`)].flatMap((slide) => [
        [`${id}${slide}`, NEIGHBOURS[id] ?? id],
        [`${i + 1}${slide}`, NEIGHBOURS[id] ?? id],
      ]),
    );
    expect(wanted).toHaveLength(2 * (52 + 105));
    expect(wanted.map(([text]) => [text, idAt(text!)])).toEqual(wanted);
  });

  it('lead from a dropped step to the next one that is left', () => {
    const chapters = entry.lecture.chapters.map((chapter) => ({
      ...chapter,
      steps: chapter.steps.filter(({ id }) => id !== 'workers' && id !== 'add-ons'),
    }));
    const shorter = { ...entry, lecture: { ...entry.lecture, chapters } };
    expect(['workers.2', '4', '5'].map((text) => idAt(text, shorter))).toEqual(
      Array(3).fill('three-schedulers'),
    );
  });

  it('name newer steps by id, and refuse what is no step', () => {
    expect(['', 'odd', '0', '53', 'none', 'write.0', '1.5.2'].map((text) => idAt(text))).toEqual([
      'start',
      'odd',
      ...Array(5).fill('noStep'),
    ]);
  });

  it("count a copy's own steps", () => {
    expect(idAt('5', { ...entry, name: 'own:core-concepts' })).toBe('ingress');
  });
});
