import { type ReactNode, useMemo } from 'react';
import { PanelRight, ScrollText, SquareTerminal, Trash2 } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { PodInside } from '../../../../protocol/podInside.ts';
import { killContainer, deletePod } from '../../../base/session/actions.ts';
import { typeInTerminal } from '../../../base/stores/terminalLines.ts';
import { usePodCommands } from '../../../base/stores/usePodCommands.ts';
import { DescribeButton } from '../../../panels/describe/DescribeButton.tsx';
import { useImageEntry } from '../../../panels/describe/useImageEntry.ts';
import { ImageName } from '../image/ImageName.tsx';
import { OverTimeLink } from '../../../base/screen/OverTimeLink.tsx';
import { Button, CloseButton, IconButton } from '../../../base/kit/Button.tsx';
import { keyOfRow } from '../../../base/stores/keyOfRow.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { leaveSubview } from '../leaveSubview.ts';
import { openSubview, useCanExplain } from '../openSubview.ts';
import { type ContainerProps, PodControls } from './PodControls.ts';

function PodButtons({ pod }: { readonly pod: PodInside }) {
  const { t } = useTranslation('pod');
  return (
    <>
      <Button
        icon={Trash2}
        data-id="inside/delete"
        disabled={pod.class === 'leaving'}
        onClick={() => deletePod(pod.namespace, pod.name)}
      >
        {t('delete')}
      </Button>
      <IconButton
        icon={PanelRight}
        label={t('inspect')}
        data-id="inside/inspect"
        onClick={() => selectWhenThere(keyOfRow('Pod', pod))}
      />
      <CloseButton label={t('close')} onClick={leaveSubview} />
    </>
  );
}

function ContainerButtons({ pod, container: c }: ContainerProps) {
  const { t } = useTranslation('pod');
  const { logs, shell } = usePodCommands(pod, pod.containers.length > 1 ? c.name : undefined);
  const entry = useImageEntry(c.image);
  const runs = (id: string, line: string) => ({
    'data-id': `container/${id}`,
    title: line,
    onClick: () => typeInTerminal(line),
  });
  return (
    <div className="inside-buttons flex-row">
      <Button size="small" icon={ScrollText} {...runs('logs', logs)} disabled={!c.hasRun}>
        {t('logs')}
      </Button>
      {c.running && (
        <Button size="small" icon={SquareTerminal} {...runs('shell', shell)}>
          {t('shell')}
        </Button>
      )}
      <DescribeButton entry={entry} hasIcon />
      {c.running && (
        <Button
          look="bare"
          size="small"
          data-id="container/kill"
          title={t('kill.about')}
          onClick={() => killContainer(pod.namespace, pod.name, c.name)}
        >
          {t('kill')}
        </Button>
      )}
    </div>
  );
}

function ImageLink({ pod, container: { name, image } }: ContainerProps) {
  return <ImageName of={pod.workload} container={name} image={image} />;
}

function RestartsLink({ pod, children }: ContainerProps & { readonly children: ReactNode }) {
  return (
    <OverTimeLink subject={pod.workload} row={pod.name}>
      {children}
    </OverTimeLink>
  );
}

const PARTS = { PodButtons, ContainerButtons, ImageLink, RestartsLink, select: selectWhenThere };

const openStorage = (pod: PodInside): void => openSubview('storage', keyOfRow('Pod', pod));

/** Gives the drawing of a Pod its buttons and links. */
export function WithControls({ children }: { readonly children: ReactNode }) {
  const explains = useCanExplain();
  const controls = useMemo(
    () => ({ ...PARTS, openStorage: explains ? openStorage : undefined }),
    [explains],
  );
  return <PodControls value={controls}>{children}</PodControls>;
}
