import { Maximize2, Minimize2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { IconButton } from '../../base/kit/Button.tsx';
import { IsCopied } from '../../base/stores/motion.ts';
import { RunError } from './RunError.tsx';
import type { Medium, RunHead } from './RunHead.ts';
import { RunHeading } from './RunHeading.tsx';
import { RunsAnnouncement } from './RunsAnnouncement.tsx';
import { useRunNames } from './useRunNames.ts';
import './comparison.css';

interface Props {
  /** One run or two. */
  readonly heads: readonly RunHead[];
  readonly medium: Medium;
  /** Whether the runs are above or beside each other. Bands are rows with the heading at the side. A phone always has rows. */
  readonly direction: 'rows' | 'bands' | 'columns';
  /** Returns the picture of a run, which is placed in a flex column. */
  readonly children: (index: number, isEnlarged: boolean) => ReactNode;
}

/** The pictures of one or two runs with their headings. It fills a flex column, except on a phone. */
export function RunPair({ heads, medium, direction, children }: Props) {
  const { t } = useTranslation('comparison');
  const names = useRunNames(heads);
  const [chosen, choose] = useState<number>();
  // A new setting brings both runs back, so that its effect can be seen.
  const settings = heads.map(({ setting }) => setting).join();
  const [seen, setSeen] = useState(settings);
  if (seen !== settings) {
    setSeen(settings);
    choose(undefined);
  }
  // Half of a slide can be too small for the back of a room.
  const canEnlarge = !use(IsCopied) && medium === 'slide' && heads.length > 1;
  const enlarged = canEnlarge ? chosen : undefined;
  return (
    <div
      className="before-after"
      data-medium={medium}
      data-direction={medium === 'phone' || enlarged !== undefined ? 'rows' : direction}
    >
      {heads.map(
        ({ error }, index) =>
          (enlarged ?? index) === index && (
            <div key={index} className="before-after-run">
              <RunHeading {...{ heads, index, medium }} />
              <div className="before-after-picture flex-column">
                {error ? <RunError error={error} /> : children(index, enlarged === index)}
              </div>
              {canEnlarge && (
                <IconButton
                  className="run-enlarge"
                  icon={enlarged === index ? Minimize2 : Maximize2}
                  label={enlarged === index ? t('showBoth') : t('enlarge', { name: names[index] })}
                  onClick={() => choose(enlarged === index ? undefined : index)}
                />
              )}
            </div>
          ),
      )}
      <RunsAnnouncement heads={heads} />
    </div>
  );
}
