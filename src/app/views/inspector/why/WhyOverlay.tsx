import type { WhySubject } from '../../../../protocol/answers.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { closeWhy, useWhy } from '../../../base/stores/whyStore.ts';
import { late } from '../../../base/kit/late.tsx';
import { Saveable } from '../../../base/draw/Saveable.tsx';

const WhyPanel = late<{ subject: WhySubject; onClose: () => void }>(
  async () => (await import('./WhyPanel.tsx')).WhyPanel,
);

/** The open table, loaded with its first use; nothing while none is open. */
export function WhyOverlay() {
  const subject = useWhy((s) => s.subject);
  if (!useCan('seeCauses') || !subject) return null;
  return (
    <Saveable>
      <WhyPanel subject={subject} onClose={closeWhy} />
    </Saveable>
  );
}
