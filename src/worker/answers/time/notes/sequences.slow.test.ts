import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../../engine/sim/time.ts';
import { TIME_EXAMPLES } from '../../../../tooling/testing/time/timeExamples.ts';
import { TimeLab } from '../../../../tooling/testing/time/TimeLab.ts';
import {
  apply,
  load,
  manifest,
  script,
  web,
  webSpec,
} from '../../../../tooling/testing/time/timeManifests.ts';
import {
  created,
  kubectl,
  prepared,
  running,
} from '../../../../tooling/testing/time/ExamplePair.ts';

const RESTART = [kubectl('rollout restart deployment web'), { wait: 15 }];
const DRAIN = [kubectl('drain worker-2 --ignore-daemonsets'), { wait: 10 }];
const REQUESTS = [load(20), { wait: 3 }];
const HOOK = { lifecycle: { preStop: { sleep: { seconds: 5 } } } };

describe('a fix in the template takes effect at the next deploy:', () => {
  it('a preStop hook', async () => {
    const lab = await TimeLab.after(running(web(3), [...REQUESTS, ...RESTART]));
    expect(lab.view().explanation.caption.en).toContain('stops serving before');
    await lab.take(apply(web(3, HOOK)), { wait: 15 });
    expect(lab.view().explanation.caption.en).toContain('did not have your new preStop hook');
    await lab.take(...RESTART);
    expect(lab.view().explanation.outcome.says.en).toMatch(/^0 of \d+ requests failed/);
  });

  it('a longer grace period', async () => {
    const version = (terminationGracePeriodSeconds: number) =>
      web(1, script('web', 'trap "sleep 99" TERM; sleep 999 & wait'), {
        terminationGracePeriodSeconds,
      });
    const lab = await TimeLab.after(running(version(4), [apply(version(9)), { wait: 15 }]));
    expect(lab.view().explanation.caption.en).toContain('shorter grace period');
    await lab.take(...RESTART);
    expect(lab.view().explanation.caption.en).toContain('runs out of its grace period');
  });
});

it.each([
  ['1.99-typo', false],
  ['1.28', true],
])('tells of a rollback from nginx:%s, and whether its Pods had to stay', async (tag, stays) => {
  const deploy = [kubectl(`set image deployment/web *=nginx:${tag}`), { wait: 30 }];
  const lab = await TimeLab.after(running(web(3), deploy));
  expect(lab.view().recording.actions).toMatchObject([{ kind: 'deploy' }]);
  await lab.take(kubectl('rollout undo deployment/web'), { wait: 30 });
  const { recording, explanation } = lab.view();
  expect(recording.actions).toMatchObject([{ kind: 'rollback' }]);
  expect(explanation.ranking.includes('rolloutWaits')).toBe(stays);
  expect(explanation.caption.en).toContain('A rollback returns');
});

it('tells of throttling only until an autoscaler adds Pods', async () => {
  const { setup, subject } = TIME_EXAMPLES.autoscaler;
  const lab = await TimeLab.after({
    subject,
    setup: [...setup, kubectl('set resources deployment web --limits=cpu=290m'), { wait: 70 }],
    steps: [load(3), { wait: 10 }],
  });
  expect(lab.view().explanation.ranking).toContain('throttled');
  await lab.take({ wait: 110 });
  expect(lab.view().explanation.lanes).toEqual([{ kind: 'autoscaler' }]);
});

it('leaves a change of configuration out of the pictures of later actions', async () => {
  const color = (COLOR: string) => apply(manifest('v1', 'ConfigMap', 'color', { data: { COLOR } }));
  const workload = web(3, { ...HOOK, envFrom: [{ configMapRef: { name: 'color' } }] });
  const lab = await TimeLab.after(
    prepared([color('blue')], running(workload, [...REQUESTS, color('red'), { wait: 10 }])),
  );
  const told = (key = lab.subject) => {
    const { recording, explanation } = lab.view({ key });
    const notes = explanation.notes.filter(({ kind }) => /^stale|^fresh/.test(kind));
    return [...recording.actions, ...notes].map(({ kind }) => kind);
  };
  expect(told()).toEqual(['edit', 'staleVariable']);
  await lab.take(...DRAIN);
  expect([told(), told('Node/worker-2')]).toEqual([['drain'], ['drain']]);
  await lab.take(...RESTART);
  expect(told()).toEqual(['restart']);
  expect(lab.view().explanation.outcome.says.en).toMatch(/^0 of \d+ requests failed/);
});

describe('the caption explains the failed requests', () => {
  it('of an earlier deploy, not a harmless drain', async () => {
    const lab = await TimeLab.after(
      running(web(3), [...REQUESTS, ...RESTART, apply(web(3, HOOK)), { wait: 15 }, ...DRAIN]),
    );
    const { starts } = lab.view();
    expect(starts.map(({ kind }) => kind)).toEqual(['create', 'load', 'restart', 'edit', 'cordon']);
    const { recording, explanation } = lab.view({ since: starts[2]!.at - SECOND });
    expect(recording.actions[0]).toEqual(starts[2]);
    expect(explanation.caption.en).toContain('preStop');
    expect(explanation.notes.slice(0, 2).map(({ kind }) => kind)).toEqual([
      'deleted',
      'closesEarly',
    ]);
  });

  it.each([{}, HOOK])(
    'of a short gap by Recreate, with or without a hook: %j',
    async (container) => {
      const workload = manifest('apps/v1', 'Deployment', 'web', {
        spec: { ...webSpec(3, container), strategy: { type: 'Recreate' } },
      });
      const lab = await TimeLab.after(running(workload, [...REQUESTS, ...RESTART]));
      const { outcome, caption, ranking } = lab.view().explanation;
      expect([outcome.tone, ranking[0]]).toEqual(['bad', 'recreates']);
      expect(caption.en).toContain('Recreate stops all old Pods');
    },
  );

  const spec = {
    ...webSpec(2, { readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 3 } }),
    strategy: { type: 'Recreate' },
  };
  const { nodeDies } = TIME_EXAMPLES;
  it.each([
    [
      'Recreate',
      running(manifest('apps/v1', 'Deployment', 'web', { spec }), [...REQUESTS, ...RESTART]),
    ],
    ['went silent', { ...nodeDies, steps: [nodeDies.steps[0]!, { wait: 60 }] }],
  ])('by their first cause: %s', async (text, example) => {
    const { outcome, caption } = (await TimeLab.after(example)).view().explanation;
    expect(outcome.says.en).toMatch(/^[1-9].* failed/);
    expect(caption.en).toContain(text);
  });
});

it('says that a name is that of a container', async () => {
  const livenessProbe = { exec: { command: ['false'] }, periodSeconds: 1 };
  const lab = await TimeLab.after(created(web(1, { name: 'liveness', livenessProbe }), 20));
  const { en, ko } = lab.view().explanation.caption;
  expect(en).toContain('stops container liveness because');
  expect(ko).toContain('liveness 컨테이너를 중지합니다');
});
