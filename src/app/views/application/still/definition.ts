import i18next from 'i18next';
import { literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import { applicationStatus } from '../applicationStatus.ts';
import { isGood } from '../request/results.ts';
import { statusSentence } from '../statusSentence.ts';
import { applicationQuestion, rolloutsQuestion } from './applicationQuestions.ts';
import { beginView } from '../beginView.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import type { ApplicationFacts } from './ApplicationFacts.ts';

/** The application's diagram with its problems, and the route of the newest request. */
export const entry: PictureEntry<ApplicationFacts> = {
  texts: [
    'runPicture',
    'application',
    'images',
    'diagram',
    'change',
    'problems',
    'request',
    'appLoad',
    'rollout',
  ],
  async read(source) {
    const { picture, keep, now } = source;
    const view = await (await beginView(source))(now);
    const question = applicationQuestion(picture, view);
    const application = (question ? (await keep(question)).facts : view.service)!;
    const rollouts = rolloutsQuestion(application);
    if (rollouts) await keep(rollouts);
    await keep({ ask: 'rows' });
    const problems = await keep({ ask: 'followedProblems' });
    return { ...view, application, problems: problems === 'unexamined' ? [] : problems };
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
  sentence({ journey, problems: [problem], application }, picture) {
    const stops = journey?.stops.slice(0, picture.stop);
    const stop = stops?.find(({ last }) => last) ?? stops?.at(-1);
    if (stop) return translate(`request:say.${stop.code}`, literals(stop.params));
    if (problem) return problem.says[i18next.language === 'ko' ? 'ko' : 'en'];
    return statusSentence(applicationStatus(application), 0);
  },
  drawing: async () => (await import('./RunApplication.tsx')).RunApplication,
};
