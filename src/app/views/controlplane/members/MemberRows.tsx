import { useTranslation } from 'react-i18next';
import type { LossRun } from '../../../../protocol/failover.ts';
import { Card } from '../../../base/kit/Card.tsx';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { survivedBy } from './losses.ts';

/** For each number of etcd members: how many make a majority, and how many may fail. A question hides the last result. */
export function MemberRows({ facts: runs, isBefore, place }: DrawingProps<readonly LossRun[]>) {
  const { t } = useTranslation('lecture');
  return (
    <PictureFrame box={place.box} layouts={fluidLayouts(place)}>
      <div className="run-rows">
        <Card as="table" className="slide-card grow slide-members">
          <thead>
            <tr>
              <th colSpan={2}>{t('members.count')}</th>
              <th>{t('members.majority')}</th>
              <th colSpan={2}>{t('members.spare')}</th>
            </tr>
          </thead>
          <tbody>
            {[...runs.entries()].map(([row, run]) => {
              const count = run.steps[0]!.members.length;
              const isOpen = isBefore && row === runs.length - 1;
              const before = runs[row - 1];
              const isIdle = !isOpen && before && survivedBy(before) === survivedBy(run);
              return (
                <tr key={row} className={isIdle ? 'idle' : undefined}>
                  <th>{count}</th>
                  <td aria-hidden className="nowrap">
                    {Array.from({ length: count }, (_, i) => (
                      <i
                        key={i}
                        className={isOpen ? 'open' : i < run.quorum ? 'needed' : undefined}
                      />
                    ))}
                  </td>
                  <td>{isOpen ? '?' : run.quorum}</td>
                  <td>
                    <b>{isOpen ? '?' : survivedBy(run)}</b>
                  </td>
                  <td>
                    {!isOpen &&
                      count > 1 &&
                      t(isIdle ? 'members.idle' : count % 2 === 1 ? 'members.odd' : 'members.even')}
                  </td>
                </tr>
              );
            })}
          </tbody>
        </Card>
      </div>
    </PictureFrame>
  );
}
