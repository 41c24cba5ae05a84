import i18next from 'i18next';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import { mergeTimeAnswer } from '../../../../protocol/timeAnswer.ts';
import type { PictureEntry } from '../../../base/picture/PictureEntry.ts';
import { shownAt } from '../../../base/picture/shownAt.ts';
import { readApplication } from '../readApplication.ts';
import type { TimeFacts } from './StillTime.tsx';
import { likelySubject, subjectFor } from './subjects.ts';
import type { TimeFields } from './traits.ts';
import { finishReplay } from './finishReplay.ts';

/** What happened to the Pods of a workload or a node. An experiment records it during the run instead, and draws both runs on one axis. */
export const entry: PictureEntry<TimeFacts, TimeFields> = {
  ...shownAt(
    { view: 'application', show: 'time' },
    {
      subject: 'subject',
      row: 'row',
      lane: 'lane',
      closeup: 'closeup',
      since: 'since',
      table: 'table',
    },
  ),
  async read({ order, isOnPage, picture: { subject = '', since = 0 } }) {
    const application = (await readApplication(order, subject)).application!;
    const key = subject ? subjectFor(application, subject) : likelySubject(application, []);
    // A replay can take seconds, so the page follows it and shows its progress.
    if (isOnPage || key === '') return { key };
    let view: TimeView | undefined;
    do
      view = mergeTimeAnswer(
        view,
        await order({ ask: 'overTime', key, ...(since > 0 && { since }) }),
      );
    while (view.progress < 1);
    await order({ ask: 'endOverTime', key });
    return { key, view };
  },
  finish: finishReplay,
  sentence: ({ view }) =>
    view?.explanation?.caption?.[i18next.language === 'ko' ? 'ko' : 'en'] ?? '',
  drawing: async () => (await import('./StillTime.tsx')).StillTime,
  live: async () => (await import('./OverTime.tsx')).OverTime,
};
