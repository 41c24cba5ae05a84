import { use } from 'react';
import type { LucideIcon } from 'lucide-react';
import { Database, FileText, Folder, HardDrive, KeyRound } from 'lucide-react';
import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import type { InsideVolume, PodInside } from '../../../../protocol/podInside.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Files } from './Files.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { PodControls } from './PodControls.ts';

const ICONS: Readonly<Record<string, LucideIcon>> = {
  ConfigMap: FileText,
  Secret: KeyRound,
  PVC: Database,
  hostPath: HardDrive,
};

/** Names the place of a volume's files, and leads to the picture of all the Pod's places. */
function StorageLink({ volume: { storedIn }, pod }: Pick<Props, 'volume' | 'pod'>) {
  const { t } = useTranslation('pod');
  const { hasControls } = use(PicturePlace);
  const controls = use(PodControls);
  const open = hasControls && controls?.openStorage;
  if (!storedIn || (storedIn === 'unknown' && !open)) return null;
  const text = t([`stored.${storedIn}`, 'stored.unknown']);
  return (
    <p className="inside-stored">
      {open ? (
        <Button look="link" onClick={() => open(pod)}>
          {text}
        </Button>
      ) : (
        text
      )}
    </p>
  );
}

interface Props {
  readonly volume: InsideVolume;
  /** The place in a drawing with tethers. Without one, the box lists its mounts. */
  readonly place?: CSSProperties;
  /** Mounts name their container. */
  readonly named: boolean;
  /** Until it has a node, what is on a disk is unknown. */
  readonly pod: PodInside;
}

/** A volume with its files and their place. */
export function VolumeBox({ volume, place, named, pod }: Props) {
  const { t } = useTranslation('pod');
  const { kind, source, object, missing, detail, node, mounts } = volume;
  const controls = use(PodControls);
  const Icon = ICONS[kind] ?? Folder;
  const about = node === '' ? detail : t(detail ? 'sizeOn' : 'on', { size: detail, node });
  return (
    <section
      className={`inside-volume surface ${missing ? 'missing' : ''}`}
      style={place}
      aria-label={`${kind} ${source}`}
      data-id={`volume/${volume.name}`}
    >
      <Icon size={20} strokeWidth={1.5} className="ic" aria-hidden />
      <div className="inside-volume-name">
        {object !== '' && !missing && controls ? (
          <Controls instead={<b>{source}</b>}>
            <Button look="plain" onClick={() => controls.select(object)}>
              {source}
            </Button>
          </Controls>
        ) : (
          <b>{source}</b>
        )}
        <span className="dim">{[kind, about].filter(Boolean).join(' · ')}</span>
      </div>
      {missing || (pod.node === '' && volume.files.count === 0) ? (
        <p className="inside-files flex-wrap">{t(missing ? 'missing' : 'files.unknown')}</p>
      ) : (
        <Files files={volume.files} />
      )}
      <StorageLink {...{ volume, pod }} />
      <ul className={place && mounts.length > 0 ? 'sr' : 'inside-mounts'} aria-label={t('mounts')}>
        {mounts.map(({ container, path }) => (
          <li key={`${container} ${path}`}>
            {named && <span className="dim">{container} </span>}
            <span className="inside-path surface" translate="no">
              {path.split(/(?=\/)/).flatMap((part, i) => [<wbr key={i} />, part])}
            </span>
          </li>
        ))}
        {mounts.length === 0 && <li className="dim">{t('unmounted')}</li>}
      </ul>
    </section>
  );
}
