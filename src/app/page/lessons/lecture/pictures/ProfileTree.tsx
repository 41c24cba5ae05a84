import { useTranslation } from 'react-i18next';
import type { ProfileRow } from '../../../../../protocol/profiles.ts';
import type { Remarks } from './Remarks.ts';

const NAMESPACES_MAX = 6;

function Profile({ profile, remarks }: { profile: ProfileRow; remarks: Remarks }) {
  const { t } = useTranslation('lecture');
  const { name, open, controlPlanes, workers } = profile;
  const namespaces = profile.namespaces.filter((ns) => remarks.size === 0 || remarks.has(ns.name));
  const more = namespaces.length - NAMESPACES_MAX;
  return (
    <li className={open ? 'open' : undefined}>
      <h2>
        <small>{t('profile')}</small> {name}
      </h2>
      <div>
        <h3>
          <small>{t('cluster')}</small> {t('nodes', { count: controlPlanes + workers })}
        </h3>
        <ul>
          {namespaces.slice(0, NAMESPACES_MAX - (more > 0 ? 1 : 0)).map((ns) => (
            <li key={ns.name}>
              {open && <small>{t('namespace')}</small>}
              <b className="cut">{ns.name}</b>
              {open && <span>{remarks.get(ns.name) ?? t('pods', { count: ns.pods })}</span>}
            </li>
          ))}
          {more > 0 && <li>+{more + 1}</li>}
        </ul>
      </div>
    </li>
  );
}

/** The lecture's profile with its cluster and namespaces, beside another of the visitor's profiles. Remarks leave only their namespaces. */
export function ProfileTree({
  profiles,
  remarks,
}: {
  profiles: readonly ProfileRow[];
  remarks: Remarks;
}) {
  const shown = [profiles.find((p) => p.open), profiles.find((p) => !p.open && remarks.size === 0)];
  return (
    <ul className={`slide-profiles grow ${remarks.size > 0 ? 'remarked' : ''}`}>
      {shown.map(
        (profile) => profile && <Profile key={profile.name} profile={profile} remarks={remarks} />,
      )}
    </ul>
  );
}
