import { useTranslation } from 'react-i18next';
import type { Hop } from '../../base/story/Hop.ts';
import { hopTitle } from '../../base/story/hopTitle.ts';
import { HopKin } from './HopKin.tsx';
import { Message } from './Message.tsx';

/** Renders the message behind a hop of the story. */
export function HopMessage({ hop, onClose }: { hop: Hop; onClose: () => void }) {
  const { t } = useTranslation('story');
  const sign = <span className={`hop ${hop.failed ? 'fail' : ''}`}>{hop.n}</span>;
  return (
    <Message
      message={{ ...hop, verb: hopTitle(hop, t) }}
      row={hop.row}
      sign={sign}
      times={hop.count}
      kin={<HopKin hop={hop} />}
      onClose={onClose}
    />
  );
}
