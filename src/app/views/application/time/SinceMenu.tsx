import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { MINUTE } from '../../../../engine/sim/time.ts';
import type { TimeAction, TimeRecording } from '../../../../protocol/overTime.ts';
import { clockParts } from '../../../base/kit/clock.ts';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { setTimeSettings, useTimeSettings } from '../../../base/stores/timeSettings.ts';
import { readNow } from '../../../base/stores/timeStore.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { actionText, justBefore, sinceText, SinceTitle } from './titles.tsx';

/** A picture that begins over 30 minutes ago does not follow the cluster, so these stay well below that. */
const MINUTES_AGO = [0, 5, 20] as const;

const begin = (since: number): void => setTimeSettings({ since, closeup: '' });

interface SinceMenuProps {
  readonly recording: TimeRecording;
  readonly starts: readonly TimeAction[];
}

/** Says where the picture begins, and opens a menu of other beginnings. */
export function SinceMenu({ recording, starts }: SinceMenuProps) {
  const { t } = useTranslation('overTime');
  const since = useTimeSettings((settings) => settings.since);
  const text = sinceText(recording, since, t);
  if (recording.isWatched) return <SinceTitle text={text} />;
  const entries = () => [
    {
      id: 'time/since/action',
      heading: t('begin'),
      label: t('begin.action'),
      checked: since === 0,
      act: () => begin(0),
    },
    ...starts.toReversed().map((action, index) => ({
      id: `time/since/action/${index}`,
      label: `${clockParts(action.at)[0]} · ${actionText(action, recording.subject, t)}`,
      checked: since === justBefore(action),
      act: () => begin(justBefore(action)),
    })),
    ...MINUTES_AGO.map((minutes) => ({
      id: `time/since/${minutes}`,
      label: t(minutes === 0 ? 'begin.now' : 'begin.ago', { minutes }),
      checked: false,
      act: () => begin(Math.round(readNow() - minutes * MINUTE)),
    })),
  ];
  return (
    <Controls instead={<SinceTitle text={text} />}>
      <LazyMenu
        name={text}
        dataId="time/since"
        className="unstyled over-time-since flex-row"
        entries={entries}
      >
        <span className="cut">{text}</span>
        <ChevronDown className="dim" aria-hidden />
      </LazyMenu>
    </Controls>
  );
}
