import i18next from 'i18next';
import type { TextNamespace, Translate } from '../kit/translate.ts';

/** Returns the `t` that a view's wording expects, outside of a component. */
export function translateIn<Name extends TextNamespace>(namespace: Name): Translate<Name> {
  return i18next.getFixedT(null, namespace) as Translate<Name>;
}
