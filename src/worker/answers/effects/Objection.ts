import type { RuleName, RulingOf } from '../../../protocol/effects.ts';

/** What a rule of admission has against an object. */
export interface Objection<Rule extends RuleName> extends Pick<
  RulingOf<Rule>,
  'rule' | 'source' | 'required' | 'found'
> {
  /** What the API server's message contains if this was its reason. */
  readonly words: string;
}
