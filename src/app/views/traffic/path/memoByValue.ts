import { type FunctionComponent, memo } from 'react';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';

/**
 * Renders a component again only when the plain data that `read` takes from its props differs, or
 * `identity` returns another object.
 */
export function memoByValue<P extends object>(
  component: FunctionComponent<P>,
  read: (props: P) => unknown = (props) => props,
  identity?: (props: P) => unknown,
) {
  return memo(component, (a, b) => identity?.(a) === identity?.(b) && equalJson(read(a), read(b)));
}
