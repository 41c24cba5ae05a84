import { PackageOpen, ScrollText, SquareTerminal } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { Button } from '../../base/kit/Button.tsx';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { typeInTerminal } from '../../base/stores/terminalLines.ts';
import { usePodCommands } from '../../base/stores/usePodCommands.ts';
import { openSubview } from '../application/openSubview.ts';

/** Opens the Pod, or runs the kubectl command for its log or a shell in the terminal, where it can be read. */
export function PodButtons({ pod }: { pod: PodRow }) {
  const { t } = useTranslation('inspector');
  const { logs, shell } = usePodCommands(pod);
  const unplaced = pod.node === '';
  const buttons = [
    ['logs', ScrollText, logs, unplaced],
    ['shell', SquareTerminal, shell, unplaced || pod.class === 'finished'],
  ] as const;
  return (
    <>
      <Button
        icon={PackageOpen}
        data-id="action/pod/open"
        onClick={() => openSubview('pod', keyOfRow('Pod', pod))}
      >
        {t('openPod')}
      </Button>
      {buttons.map(([id, Icon, line, disabled]) => (
        <Button
          key={id}
          icon={Icon}
          data-id={`action/pod/${id}`}
          title={line}
          disabled={disabled}
          onClick={() => typeInTerminal(line)}
        >
          {t(id)}
        </Button>
      ))}
    </>
  );
}
