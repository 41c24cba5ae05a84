import i18next from 'i18next';
import { literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import { applicationStatus } from '../applicationStatus.ts';
import { isGood } from '../request/results.ts';
import { statusSentence } from '../statusSentence.ts';
import { applicationQuestion, readRollouts, subjectKeys } from './applicationQuestions.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import type { ApplicationFacts, DiagramAction } from './ApplicationFacts.ts';
import { readRules, WITHHELD_RULES } from '../../../base/picture/readRules.ts';
import { shownAt } from '../../../base/picture/shownAt.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { clusterOfRows, type ClusterView } from '../../../base/stores/ClusterView.ts';
import { findSelection, selectionOfKey } from '../../../base/stores/findSelection.ts';
import { familyOf } from '../../objects/familyOf.ts';
import { writableKeys } from '../diagram/changes/changesBetween.ts';
import { subjectOf } from '../diagram/changes/lastAction.ts';
import { useDiagram } from '../diagram/diagramStore.ts';
import { matchesOf } from '../diagram/matches.ts';
import { useRequest } from '../request/requestStore.ts';
import { connectedKeys, narrowedApplication } from './focusedApplication.ts';
import { readJourney } from './readJourney.ts';
import { readService } from './readService.ts';
import type { DiagramFields } from './traits.ts';

const DIAGRAM = shownAt(
  { view: 'application', show: 'diagram' },
  { namespace: 'unfold', select: 'select' },
);

/** Returns the subject of the diagram's focus, or else what Find has found. */
function soughtKeys(focus: string): string[] | undefined {
  const { form, query } = useDiagram.getState();
  const { facts } = useApplication.getState();
  const isDrawnWhole = facts !== undefined && form === 'whole';
  const keys = focus && !isDrawnWhole ? [focus] : facts && matchesOf(facts, query);
  return keys?.length ? keys : undefined;
}

function ownersOf(picture: DiagramFields, cluster: ClusterView): ApplicationFacts['owners'] {
  const [key] = picture.whole ? [] : subjectKeys(picture);
  const subject = key ? cluster.objects[selectionOfKey(key, cluster)] : undefined;
  const family =
    subject && familyOf(subject, Object.values(cluster.objects), [...cluster.pods.values()]);
  return family && { uid: subject.uid, family };
}

/** The application's diagram with its problems, and the route of the newest request. */
export const entry: PictureEntry<ApplicationFacts, DiagramFields, undefined, DiagramAction> = {
  marksChanges: true,
  open: (picture) => ({
    ...DIAGRAM.open(picture),
    focus: picture.focus?.length === 1 ? picture.focus[0]! : '',
  }),
  current(screen) {
    const { journey, stop } = useRequest.getState();
    return {
      ...DIAGRAM.current(screen),
      focus: soughtKeys(screen.focus),
      stop: journey?.stops[stop] && stop + 1,
    };
  },
  end: async ({ picture, order }) => ({
    service: picture.view === 'service' ? await readService(order, picture.select) : undefined,
    journey: picture.stop ? await readJourney(order) : undefined,
  }),
  async read(source) {
    const { picture, order, action } = source;
    const view = action.isBefore ? { ...action, journey: undefined } : action;
    const effects = await order({ ask: 'effects', onlyWrites: true });
    const question = applicationQuestion(picture, view, effects && subjectOf(effects));
    const application = (question ? (await order(question)).facts : view.service)!;
    const rollouts = await readRollouts(order, application);
    const [load, rows] = await Promise.all([order({ ask: 'load' }), order({ ask: 'rows' })]);
    const problems = await order({ ask: 'followedProblems' });
    const fields = await order({ ask: 'objectFields', keys: writableKeys(application) });
    const rules = await readRules(source);
    const cluster = clusterOfRows(rows);
    return {
      ...view,
      application,
      load,
      rollouts,
      fields,
      namespaces: rows.objects.flatMap(({ kind, name }) => (kind === 'Namespace' ? name : [])),
      rules,
      pods: [...cluster.pods.values()],
      selected: picture.select ? findSelection(picture.select, cluster) : '',
      owners: ownersOf(picture, cluster),
      problems: problems === 'unexamined' ? [] : problems,
    };
  },
  values: ({ journey, problems }) => ({
    problems: problems.length,
    problem: problems[0]?.id ?? 'none',
    ...(journey && {
      status: journey.answer?.status ?? journey.outcome,
      good: Number(isGood(journey)),
      lastStop: journey.stops.at(-1)!.code,
    }),
  }),
  unexplained: (facts) => ({ ...facts, rules: WITHHELD_RULES, problems: [], hidesCauses: true }),
  sentence({ journey, problems, application }, picture) {
    const stops = journey?.stops.slice(0, picture.stop);
    const stop = stops?.find(({ last }) => last) ?? stops?.at(-1);
    if (stop) return translate(`request:say.${stop.code}`, literals(stop.params));
    const drawn = connectedKeys(application, picture.focus ?? []);
    const problem = problems.find(({ at }) => drawn.size === 0 || drawn.has(at));
    if (problem) return problem.says[i18next.language === 'ko' ? 'ko' : 'en'];
    const healthy = problems.length > 0 ? narrowedApplication(application, drawn) : application;
    return statusSentence(applicationStatus(healthy), 0);
  },
  drawing: async () => (await import('./RunApplication.tsx')).RunApplication,
};
