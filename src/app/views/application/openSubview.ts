import type { SubviewName } from '../../../protocol/subviews.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { can, useCan } from '../../base/stores/permissions.ts';
import { subviewTraits } from './subviewTraits.ts';

/** Shows a subview about an object, from any view. The inspector closes to make room. */
export function openSubview(show: SubviewName, subject: string): void {
  navigate({ view: 'application', show, subject, select: '' });
}

/** Returns whether a subview that reveals causes is available. */
export function useCanExplain(show?: SubviewName): boolean {
  return useCan('seeCauses') && (subviewTraits(show).explainsRealCluster || can('seeInside'));
}
