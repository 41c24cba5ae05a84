import { Send } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { ReachCase } from '../../../../protocol/reach.ts';
import { addObject, fixObject } from '../../../panels/editor/change/fixObject.ts';
import { sendFrom } from '../request/sending.ts';
import { Button } from '../../../base/kit/Button.tsx';
import type { CaseProps } from './GatePicture.tsx';
import { partyName } from './wording.ts';

function writeRule({ remedy, egress, ingress }: ReachCase): void {
  const dropping = egress.passage === 'dropped' ? egress : ingress;
  if (remedy?.do === 'edit') void fixObject(remedy, remedy.edits);
  if (remedy?.do === 'create') void addObject(remedy.manifest, dropping.lines!.policy);
}

interface Props extends CaseProps {
  /** Takes the focus from the button, which disappears once the rule applies. */
  readonly onWrite: () => void;
}

/** Sends a real request along a case of a cell, or adds the rule that it lacks. */
export function CellActions({ from, to, shown, onWrite }: Props) {
  const { t } = useTranslation('reach');
  const { pod, address, port, protocol } = shown.example;
  // A request is HTTP, and there is no server outside.
  const canTry =
    pod.startsWith('Pod/') && from.role !== 'others' && to.role !== 'outside' && protocol === 'tcp';
  return (
    <div className="reach-actions flex-wrap">
      {canTry && (
        <Button
          look="primary"
          size="multiline"
          icon={Send}
          onClick={() => void sendFrom(pod, `${address}:${port}`)}
        >
          {t('try', { name: partyName(t, from) })}
        </Button>
      )}
      {shown.remedy && (
        <Button
          size="multiline"
          onClick={() => {
            onWrite();
            writeRule(shown);
          }}
        >
          {t('allow')}
        </Button>
      )}
    </div>
  );
}
