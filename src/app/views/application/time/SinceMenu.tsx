import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { MINUTE, SECOND } from '../../../../engine/sim/time.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { TimeAction, TimeRecording } from '../../../../protocol/overTime.ts';
import { clockParts } from '../../../base/kit/clock.ts';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { setTimeSettings, useTimeSettings } from '../../../base/stores/timeSettings.ts';
import { readNow } from '../../../base/stores/timeStore.ts';

/** A picture that begins over 30 minutes ago does not follow the cluster, so these stay well below that. */
const MINUTES_AGO = [0, 5, 20] as const;

const begin = (since: number): void => setTimeSettings({ since, closeup: '' });

/** A picture shows a moment of the state before its action. */
const justBefore = ({ at }: TimeAction): number => Math.round(at - SECOND);

interface SinceMenuProps {
  readonly recording: TimeRecording;
  readonly starts: readonly TimeAction[];
}

/** Says where the picture begins, and opens a menu of other beginnings. */
export function SinceMenu({ recording, starts }: SinceMenuProps) {
  const { t } = useTranslation('overTime');
  const since = useTimeSettings((settings) => settings.since);
  const { actions, from, isWatched, isCut } = recording;
  if (isWatched) return <p className="over-time-since flex-row">{t('since.watched')}</p>;
  const sinceText = ({ kind, target }: TimeAction): string =>
    t(`since.${kind === 'create' && target === recording.subject ? 'applied' : kind}`, {
      name: parseKey(target || recording.subject).name,
    });
  const first = since > 0 ? actions.find((action) => justBefore(action) === since) : actions[0];
  const start = first ? sinceText(first) : t('since.time', { time: clockParts(from)[0] });
  const text = isCut ? t('since.cut', { start }) : start;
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
      label: `${clockParts(action.at)[0]} · ${sinceText(action)}`,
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
    <LazyMenu
      name={text}
      dataId="time/since"
      className="unstyled over-time-since flex-row"
      entries={entries}
    >
      <span className="cut">{text}</span>
      <ChevronDown className="over-time-arrow dim" aria-hidden />
    </LazyMenu>
  );
}
