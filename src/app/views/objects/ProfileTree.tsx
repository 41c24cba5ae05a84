import { useTranslation } from 'react-i18next';
import type { ProfileRow } from '../../../protocol/profiles.ts';
import { shortName } from '../../base/kit/shortName.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { NamespaceRows } from './NamespaceRows.tsx';
import { NAME_MAX } from './parts.tsx';
import type { Remarks } from '../../base/picture/Remarks.ts';
import type { ListedObject } from './readNamespaces.ts';

const NAMESPACES_MAX = 6;

function Profile({ profile }: { profile: ProfileRow }) {
  const { t } = useTranslation('lecture');
  const { name, open, controlPlanes, workers, namespaces } = profile;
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
              <b translate="no" title={ns.name}>
                {shortName(ns.name, NAME_MAX)}
              </b>
              {open && <span>{t('pods', { count: ns.pods })}</span>}
            </li>
          ))}
          {more > 0 && <li>+{more + 1}</li>}
        </ul>
      </div>
    </li>
  );
}

interface Props {
  readonly cluster: ClusterView;
  readonly profiles: readonly ProfileRow[];
  readonly listed: readonly ListedObject[];
  readonly remarks: Remarks;
}

/** The lecture's profile beside another of the visitor's. With remarks, their namespaces and what is in them. */
export function ProfileTree({ cluster, profiles, listed, remarks }: Props) {
  const shown = [profiles.find((p) => p.open), profiles.find((p) => !p.open)];
  const names = (shown[0]?.namespaces ?? [])
    .map(({ name }) => name)
    .filter((name) => remarks.has(name));
  if (names.length > 0)
    return <NamespaceRows {...{ names, listed, remarks }} pods={[...cluster.pods.values()]} />;
  return (
    <ul className="objects-profiles">
      {shown.map((profile) => profile && <Profile key={profile.name} profile={profile} />)}
    </ul>
  );
}
