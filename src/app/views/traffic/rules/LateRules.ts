import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import type { RulesProps } from './Rules.tsx';

/** The region Rules, in the view's drawer or alone in a block. */
export const LateRules = late<RulesProps>(async () => (await import('./Rules.tsx')).Rules, Loading);
