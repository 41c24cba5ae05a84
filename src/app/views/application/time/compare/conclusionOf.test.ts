import i18next from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import type { ComparisonState } from '../../../../../course/lessons/experiment/ExperimentRun.ts';
import type { Finding } from '../../../../../protocol/problems.ts';
import { firstAction, suggestedAction } from './actions.ts';
import compareEdit from './compareEdit.en.json' with { type: 'json' };
import { conclusionOf } from './conclusionOf.ts';
import { judgedHeads } from './contrast.ts';
import type { Edit } from './Edit.ts';
import { judgeEdit } from './judgeEdit.ts';
import { problemChanges } from './problemChanges.ts';

const WEB = 'Deployment/default/web';
const version = new Map([[WEB, {}]]);
const EDIT = { applied: version, edited: version, problems: [] };

const problem = (id: Finding['id'], more: Partial<Finding> = {}) =>
  ({ id, object: WEB, at: WEB, other: '', field: [], tone: 'red', ...more }) as Finding;
const [NAME, IMAGE] = [problem('name-not-resolved'), problem('image-not-found')];

/** Returns a run in which some of 100 requests have failed. */
function runWith(failed: number, ...problems: readonly Finding[]): ComparisonState['before'] {
  const caption = { en: `**${failed} failed.**`, ko: '' };
  const outcome = { tone: failed > 0 ? 'bad' : 'good', says: caption };
  const recording = { pods: [{ requests: { total: 100, failed } }] };
  const time = { recording, explanation: { outcome, caption, ranking: [] } };
  return {
    status: 'done',
    outcome,
    value: failed,
    time,
    problems,
  } as unknown as ComparisonState['before'];
}

beforeAll(() =>
  i18next.init({ lng: 'en', resources: { en: { compareEdit } } }).then(() => undefined),
);

it.each([
  [
    'better',
    'good',
    '1 problem is gone.** Click Apply',
    runWith(100, NAME),
    runWith(0),
    'checking',
  ],
  ['better', 'warning', 'Even with your edit: 6 failed', runWith(100, NAME), runWith(6), 'clear'],
  [
    'better',
    'warning',
    'gone. 1 problem remains',
    runWith(100, NAME, IMAGE),
    runWith(100, NAME),
    'unclear',
  ],
  ['better', 'good', 'Only without your edit: 6 failed', runWith(6), runWith(0), 'clear'],
  [
    'mixed',
    'warning',
    'gone. 1 problem is new',
    runWith(100, IMAGE),
    runWith(100, NAME),
    'unclear',
  ],
  ['worse', 'bad', '1 problem is new', runWith(0), runWith(0, NAME), 'checking'],
  ['worse', 'bad', '9 failed', runWith(6), runWith(9), 'clear'],
  [
    'same',
    'neutral',
    '1 problem remains',
    runWith(100, NAME),
    runWith(100, { ...NAME, other: 'bd' }),
    'unclear',
  ],
  ['same', 'neutral', 'such as “Deploy again”', runWith(6), runWith(6), 'unclear'],
  ['unclear', 'neutral', 'No clear difference', runWith(6), runWith(5), 'unclear'],
  ['running', 'neutral', 'such as “Deploy again”', runWith(6), runWith(6), 'checking'],
  ['running', 'neutral', '**0 failed', runWith(6), runWith(0), 'checking'],
] as const)('calls an edit %s (%s): %s', (...[verdict, tone, text, before, after, difference]) => {
  const state = { before, after, difference, measure: 'failedRequests' } as const;
  const judgment = judgeEdit(state, EDIT);
  expect(judgment).toMatchObject({ verdict, tone });
  expect(
    conclusionOf(state, judgment, {
      isImmutable: false,
      otherAction: 'Deploy again',
      worded: ({ en }) => en,
    }),
  ).toContain(text);
});

it('lists a problem that no copy has as untested, and none of other files or of its own client', () => {
  const other = problem('job-failed', { object: 'Job/default/x', at: 'Job/default/x' });
  const client = problem('policy-drops-call', { at: 'Pod/default/compare-client' });
  expect(problemChanges([other], [other], { ...EDIT, problems: [NAME, other] })).toEqual({
    added: [],
    gone: [],
    remaining: [],
    untested: [NAME],
  });
  expect(problemChanges([], [client], EDIT).added).toEqual([]);
});

it('draws no repair in red, and no broken version in green', () => {
  const heads = (['good', 'bad'] as const).map((tone) => ({
    setting: '',
    outcome: { tone, text: '' },
  }));
  const judgment = judgeEdit(
    { before: runWith(0, NAME), after: runWith(2), difference: 'unclear' },
    EDIT,
  );
  expect(judgedHeads(heads, judgment).map(({ outcome }) => outcome?.tone)).toEqual([
    'bad',
    'warning',
  ]);
});

it('compares a broken workload by its start, unless its old Pods may be in the way', () => {
  const done = [{ at: 1, kind: 'deploy', target: WEB }] as const;
  const actions = [[IMAGE], [problem('no-node-fits')], []].map((problems) =>
    firstAction({ ...EDIT, subject: WEB, changes: [], problems } as unknown as Edit, done),
  );
  expect(actions).toEqual(['start', 'deploy', 'deploy']);
});

it.each([
  ['Deployment', 'strategy', 'delete', 'deploy'],
  ['Deployment', 'tolerations', 'start', 'powerOff'],
  ['Deployment', 'image', 'powerOff', 'start'],
  ['Pod', 'lifecycle', 'start', 'delete'],
  ['CronJob', 'schedule', 'start', undefined],
] as const)('for a %s with an edit of %s, follows %s with %s', (kind, field, tried, next) => {
  const subject = `${kind}/default/web`;
  const changes = [{ object: subject, op: 'remove', path: ['spec', field] }] as const;
  expect(suggestedAction({ subject, changes }, tried)).toBe(next);
});
