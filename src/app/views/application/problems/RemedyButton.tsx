import { useState } from 'react';
import type { Finding } from '../../../../protocol/problems.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';

interface Props {
  readonly problem: Finding;
  readonly dataId: string;
  /** The IDs of the sentences that explain it. */
  readonly describedBy?: string;
  readonly onTake?: (() => void) | undefined;
}

/** Renders the button that fixes a problem or looks into it, unless a lesson's task rules that out. */
export function RemedyButton({ problem, dataId, describedBy, onTake }: Props) {
  const worded = useWorded();
  const [busy, setBusy] = useState(false);
  if (!useCan('suggestRemedies')) return null;
  const take = (): void => {
    if (busy) return;
    setBusy(true);
    onTake?.();
    const done = (): void => setBusy(false);
    fetchClicked(() => import('./takeRemedy.ts'))
      .then((code) => code?.takeRemedy(problem))
      .catch(reportFailure)
      .finally(done);
  };
  return (
    <Button
      look="primary"
      size="multiline"
      data-id={dataId}
      aria-describedby={describedBy}
      aria-disabled={busy}
      onClick={take}
    >
      <span>
        <RichText text={worded(problem.button)} />
      </span>
    </Button>
  );
}
