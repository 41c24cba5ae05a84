import i18next from 'i18next';
import { expect, it, vi } from 'vitest';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import type { DrawnRule, Meter, Say } from '../../../base/draw/rules/DrawnRule.ts';
import { drawRuling } from '../../../base/draw/rules/drawRuling.ts';
import en from '../../../base/draw/rules/ruleMarks.en.json' with { type: 'json' };
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';
import { mapMarks } from '../../../panels/canvas/rules/mapMarks.ts';
import { diagramRules, ruleRoomOf } from './diagramRules.ts';

vi.setConfig({ testTimeout: 120_000 });

const t = (await i18next.createInstance().init({
  lng: 'en',
  resources: { en: { translation: en } },
  keySeparator: false,
  interpolation: { escapeValue: false },
})) as Say;

class User extends LessonWorld {
  constructor() {
    super();
    this.boot({ cluster: 'default', seed: 1 });
  }

  async does(line: string, seconds = 2): Promise<RuleFacts> {
    await this.type(line);
    await this.advance(seconds);
    const effects = await this.order({ ask: 'effects' });
    return { ...(await this.order({ ask: 'rulesInForce' })), effects };
  }

  async sees(facts: RuleFacts, selected = '') {
    const problems = await this.order({ ask: 'problems' });
    return diagramRules(facts, problems, { selected, isDrawn: () => true, covers: () => false }, t);
  }
}

const run = (name: string, spec: object, container: object = {}): string => {
  const containers = [{ name, image: 'nginx', ...container }];
  const overrides = JSON.stringify({ spec: { ...spec, containers } });
  return `kubectl run ${name} --image=nginx --overrides='${overrides}'`;
};
const cellsOf = ({ body }: DrawnRule) =>
  (body as Meter).rows.map(({ before, after }) =>
    [before, after].map((cells) => cells.map(({ look, text }) => `${look} ${text}`.trim())),
  );

it("puts a release's tabs only where they cover nothing", () => {
  const members = ['Deployment/default/web', 'Service/default/web'];
  const release = { namespace: 'default', name: 'web', revision: 1, status: 'deployed', members };
  const standing = [{ ...release, rule: 'helm', source: '', place: members[0]! }] as const;
  const places = (crowded: readonly string[], selected = '') =>
    diagramRules(
      { standing, blocking: [], effects: undefined },
      [],
      { selected, isDrawn: () => true, covers: ({ place }) => crowded.includes(place) },
      t,
    ).map(({ rule }) => rule.place);
  expect(places([])).toEqual([members[0]]);
  expect(places([members[0]!])).toEqual([members[1]]);
  expect(places(members)).toEqual([]);
  expect(places([], 'helm default/web')).toEqual(members);
  expect(places([members[1]!], 'helm default/web')).toEqual([members[0]]);
});

it('draws no tab for a plain Deployment, and opens one rule at a time on its frame', async () => {
  const user = new User();
  const plain = await user.does('kubectl create deploy web --image=nginx', 15);
  expect(await user.sees(plain)).toEqual([]);
  expect(ruleRoomOf(plain)).toEqual({ framed: [], refused: [] });
  expect(mapMarks(plain, true)).toMatchObject({ ruling: undefined, pods: new Map(), fields: [] });

  await user.does('kubectl run db --image=nginx; kubectl run client --image=nginx');
  await user.does('kubectl label ns default pod-security.kubernetes.io/enforce=baseline');
  const quiet = await user.sees(await user.does('kubectl create quota team --hard=pods=4'));
  expect(quiet.map(({ rule, isOpen }) => [rule.brief, isOpen])).toEqual([
    ['ResourceQuota 3 of 4 Pods', false],
    ['Pod Security baseline', false],
  ]);

  const scaled = await user.does('kubectl scale deploy web --replicas=5', 15);
  const [quota] = await user.sees(scaled);
  expect(quota).toMatchObject({ isOpen: true, problem: { id: 'quota-exceeded' } });
  expect(quota!.rule.spoken).toBe('ResourceQuota, at most 4 Pods, 4 in use, 3 refused');
  expect(cellsOf(quota!.rule)).toEqual([
    [
      ['taken W', 'taken D', 'taken C', 'taken W'],
      ['over W', 'over W', 'over W'],
    ],
  ]);
  expect(ruleRoomOf(scaled)).toEqual({ framed: ['default'], refused: ['Deployment/default/web'] });

  const refused = await user.does('kubectl run tool --image=nginx --privileged');
  const [, security] = await user.sees(refused);
  const opened = async (facts: RuleFacts, selected?: string) =>
    (await user.sees(facts, selected)).map(({ isOpen }) => isOpen);
  expect(security!.rule.spoken).toBe(
    'Pod Security baseline, privileged, must be false, tool has true, tool not created',
  );
  expect(await opened(refused)).toEqual([false, true]);
  expect(await opened(refused, quota!.rule.id)).toEqual([true, false]);
  // The quota still blocks Pods after the next action, and Pod Security does not.
  expect(await opened(await user.does('kubectl create configmap other'))).toEqual([true, false]);
  expect(await opened(await user.does('kubectl scale deploy web --replicas=1'))).toEqual([
    false,
    false,
  ]);

  const raise = `kubectl patch quota team -p '{"spec":{"hard":{"pods":"6"}}}'`;
  expect((await user.sees(await user.does(raise)))[0]).toMatchObject({
    isOpen: true,
    rule: { title: 'ResourceQuota · pods', change: { was: '4', now: '6' } },
  });
});

it('marks on the map what a selector, a priority and a budget have compared', async () => {
  const user = new User();
  await user.does('kubectl label node worker-1 disk=hdd; kubectl label node worker-2 disk=ssd');
  const onSsd = { nodeSelector: { disk: 'ssd' } };
  const large = { resources: { requests: { cpu: '3' } } };
  const placed = await user.does(run('batch', onSsd, large), 15);
  expect(await user.sees(placed)).toEqual([]);
  const pairs = drawRuling(mapMarks(placed, false).ruling!, t);
  expect(pairs.slice(0, 2).map(({ spoken }) => spoken)).toEqual([
    'worker-2, nodeSelector, batch needs disk=ssd, node has disk=ssd, matches',
    'worker-1, nodeSelector, batch needs disk=ssd, node has disk=hdd, does not match',
  ]);
  expect(pairs[1]!.body).toMatchObject({ rows: [{ isRule: true }, { differsFrom: 5 }] });

  await user.does('kubectl create priorityclass urgent --value=1000');
  const urgent = run('pay', { ...onSsd, priorityClassName: 'urgent' }, large);
  const { ruling, pods, deleted } = mapMarks(await user.does(urgent, 45), false);
  expect(drawRuling(ruling!, t)[0]!.spoken).toBe(
    'worker-2, Preemption, pay may preempt priority below 1000, batch priority 0',
  );
  expect(pods.get('Pod/default/pay')).toEqual({ isNew: true, priority: 1000 });
  expect(deleted).toMatchObject([{ key: 'Pod/default/batch', why: 'preempted' }]);

  await user.does('kubectl create pdb pay --selector=run=pay --min-available=1');
  const drain = 'kubectl drain worker-2 --ignore-daemonsets --force --timeout=3s';
  const kept = mapMarks(await user.does(drain), false);
  expect(kept.pods.get('Pod/default/pay')).toEqual({ isKept: true });
  expect(cellsOf(drawRuling(kept.ruling!, t)[0]!)).toEqual([
    [['taken pay'], []],
    [['over'], []],
  ]);
  const reopened = mapMarks(await user.does('kubectl uncordon worker-2'), true);
  expect(reopened.fields).toMatchObject([{ object: 'worker-2', name: 'unschedulable' }]);

  await user.does('kubectl taint node worker-3 gpu=true:NoSchedule');
  const avoided = mapMarks(await user.does(run('web', {})), false);
  expect(drawRuling(avoided.ruling!, t).map(({ place }) => place)).toEqual(['Node/worker-3']);
});
