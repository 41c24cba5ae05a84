import { Info } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { Button } from '../../base/kit/Button.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { typeInTerminal } from '../../base/stores/terminalLines.ts';
import { nextStep } from './nextStep.ts';
import { Note } from './Note.tsx';

/** Renders what a cluster for kubeadm is, and the command to type next. */
export function KubeadmNote() {
  const { t } = useTranslation('breaking');
  const step = useCluster(useShallow(nextStep));
  const isRunning = useCluster((s) =>
    Object.values(s.nodes).some((n) => n.kubeadm?.state === 'running'),
  );
  const [closed, close] = useState<string>();
  if (!step || step.id === closed) return null;
  const { id, line, names } = step;
  const run = (
    <Button disabled={isRunning} onClick={() => typeInTerminal(line)}>
      {t('run')}
    </Button>
  );
  return (
    <Note id={id} icon={<Info size={18} aria-hidden />} buttons={run} onClose={() => close(id)}>
      <RichText text={t(`next.${id}`, { names, first: names.split(',')[0] })} />
      <code className="break-commands pre-wrap">{line}</code>
    </Note>
  );
}
