import { ArrowRight, Ban, Check, Split } from 'lucide-react';
import type { ReachCell } from '../../../../protocol/reach.ts';

const ICONS = { open: ArrowRight, allowed: Check, dropped: Ban, partly: Split };

export function PassageIcon({ passage }: Pick<ReachCell, 'passage'>) {
  const Icon = ICONS[passage];
  return <Icon className={`ic reach-icon ${passage}`} size={16} aria-hidden />;
}
