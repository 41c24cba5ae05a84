import type { TextKeys } from '../kit/translate.ts';

/** What has happened to a whole object. */
export type Existence = 'new' | 'replaced' | 'deleted' | 'scaled' | 'evicted' | 'preempted';

/** A changed value; '' means that it is not set. Each of two compared runs has only its own side. */
export interface ValueChange {
  readonly was?: string | undefined;
  readonly now?: string | undefined;
}

export type Change = ValueChange | { readonly is: Existence };

/** Returns what a screen reader says for a change. It follows the name of the field or the object. */
export function spokenChange(
  change: Change,
  t: (key: TextKeys['change'], values?: { was?: string; now?: string }) => string,
): string {
  if ('is' in change) return t(change.is);
  const [was, now] = [change.was || t('none'), change.now || t('none')];
  if (change.was === undefined) return t('say.now', { now });
  return t(change.now === undefined ? 'say.was' : 'say.both', { was, now });
}
