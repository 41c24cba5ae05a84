import { useTranslation } from 'react-i18next';
import { RichText } from '../../base/kit/RichText.tsx';
import { allNodesRun, useCluster } from '../../base/stores/clusterStore.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { useIsOpen } from '../../base/item/itemStore.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { isComposeFile } from '../../../clients/kubectl/manifest/isManifest.ts';
import { NowText } from './lateNowText.ts';

/** The caption before any story: what to do, or the state of a cluster that is not wholly ready. */
export function IdleText() {
  const { t } = useTranslation('story');
  const lesson = useIsOpen('lesson');
  const showsCauses = useCan('seeCauses');
  const count = useCluster((s) => s.machines.length);
  const healthy = useCluster(
    (s) => !s.large && allNodesRun(s) && Object.values(s.nodes).every((n) => n.joined),
  );
  const isApplication = useView((s) => s.view === 'application');
  const converts = useEditor((s) => isComposeFile(activeFile(s)));
  if (lesson) return <RichText text={t(showsCauses ? 'idle.lesson' : 'idle.hidden')} />;
  if (converts) return <RichText text={t('idle.compose')} />;
  if (!healthy || (isApplication && count > 0)) return <NowText />;
  return <RichText text={count === 0 ? t('idle.starting') : t('idle', { count })} />;
}
