import { useTranslation } from 'react-i18next';
import type { Place } from '../../base/draw/Place.ts';
import { layoutUsers } from '../../panels/canvas/users/layoutUsers.ts';
import type { UsersFacts } from '../../panels/canvas/users/readUsers.ts';
import { UsersDrawing } from '../../panels/canvas/users/UsersDrawing.tsx';

/** The map with users at one moment. */
export function StillUsers({ facts, place }: { facts: UsersFacts; place: Place }) {
  const { t } = useTranslation('canvas');
  return (
    <figure className="slide-map" aria-label={t('cluster')}>
      <UsersDrawing facts={facts} layout={layoutUsers(facts, { ...place, scrolls: false })} />
    </figure>
  );
}
