import { useTranslation } from 'react-i18next';
import type { Dataplane } from '../../../engine/api/Dataplane.ts';
import type { UsersAnswer } from '../../../protocol/users.ts';
import { duration } from '../../base/kit/clock.ts';
import { ModeMark } from '../../base/kit/ModeMark.tsx';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../base/picture/Unpictured.tsx';
import { Strip } from './Strip.tsx';
import { enlargedStrip } from './stripSize.ts';
import { Totals } from './Totals.tsx';
import type { LoadFields } from './traits.ts';

/** Heights in units of the text: of the largest strip, and of a line of figures. */
const STRIP_MAX = 18;
const LINE = 2;
/** The width of one mode's figure. */
const FIGURE = 12;

/** The facts of the view `load`, whose cluster has a Service. */
export interface LoadFacts {
  readonly users: UsersAnswer | undefined;
}

/** The strip alone, enlarged, or its totals. Below is one figure for each proxy mode. */
export function RunLoad({ picture, facts: { users }, place }: DrawingProps<LoadFacts, LoadFields>) {
  const { t } = useTranslation('users');
  if (!users) return <Unpictured sentence={t('runScene:nothing')} />;
  const { modes, pod } = users;
  const { width, height } = place.box;
  const text = Math.max(place.leastText, Math.min(16, width / 50));
  const lines = 1 + Math.ceil(modes.length / Math.max(1, Math.floor(width / (FIGURE * text))));
  const own = Math.min(STRIP_MAX * text, height - (lines * LINE + 1) * text);
  return (
    <div className="users-alone flex-column" style={{ fontSize: text }}>
      {picture.choices?.figures ? (
        <Totals users={users} />
      ) : (
        <Strip users={users} size={enlargedStrip(width, own, text)} />
      )}
      {modes.length > 0 && <p className="dim">{t(pod === '' ? 'byMode' : 'byMode.local')}</p>}
      <ul className="users-figures flex-wrap">
        {modes.map(({ mode, medianUs }) => (
          <li key={mode} className="flex-row" data-id={`users/figure/${mode}`}>
            <ModeMark mode={mode as Dataplane} size={text} /> <span translate="no">{mode}</span>{' '}
            <b>{medianUs > 0 ? duration(medianUs) : t('allFailed')}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}
